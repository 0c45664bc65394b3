package io.pgbaton.cli.failover;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.NewPrimary;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Reason;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.operations.audit.OperationProgress;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton failover --force}. */
@Command(
        name = "failover",
        header =
                "Force a failover when the automatic one is refused, accepting possible data loss.",
        description = {
            "",
            "The command shows each node's state and the possible data loss, asks you to type the cluster's name, and"
                    + " then runs the same steps as an automatic failover. It overrides the hold after a failover, failover.mode,"
                    + " the fleet-wide failover budget, the verdict on the primary's health, and the need to reach missing voters"
                    + " (synchronous standbys). It never replaces a healthy primary, or a running primary while voters are missing,"
                    + " and never skips a reachable node that has more data.",
            "",
            "Exit status: 0 another node is the primary (with --dry-run: the failover is possible), 1 otherwise."
        },
        footer = {
            "# Show which node would be promoted, and the possible data loss",
            "pgbaton failover --force --reason \"pg1 and pg2 are lost\" --dry-run",
            "# Fail over after you have powered off the old primary",
            "pgbaton failover --force --reason \"pg1 and pg2 are lost\" --fenced"
        })
public final class FailoverCommand extends OperationCommand {

    @Option(
            names = "--force",
            required = true,
            description =
                    "Confirm that you want a manual failover (required). Failovers normally start"
                            + " automatically; for a healthy primary, use pgbaton switchover.")
    private boolean force;

    @Mixin private final Reason reason = new Reason();

    @Mixin private final NewPrimary target = new NewPrimary();

    @Option(
            names = "--fenced",
            description =
                    "Confirm that the unresponsive old primary is powered off, or isolated from clients and standbys.")
    private boolean fenced;

    @Mixin private final TypedConfirmation confirmation = new TypedConfirmation();

    @Option(
            names = "--dry-run",
            description =
                    "Show the planned failover and the possible data loss, and change nothing.")
    private boolean dryRun;

    @Mixin private final Author author = new Author();

    public FailoverCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        if (!force) {
            throw new UsageException("a manual failover requires --force");
        }
    }

    @Override
    protected int run(ClusterOperations operations) {
        FailoverOutput output = new FailoverOutput(top(), operations.cluster());
        ForcedFailoverRequest checked =
                execute(
                        operations,
                        output,
                        new OperationRequest.Failover(
                                reason.text(), true, target.node(), fenced, null));
        output.printReport(checked);
        if (dryRun || !output.isFeasible(checked)) {
            return output.printResult(checked);
        }
        confirmation.require(top(), operations.cluster());
        return output.printResult(
                execute(
                        operations,
                        output,
                        new OperationRequest.Failover(
                                reason.text(), false, null, false, checked.id())));
    }

    private ForcedFailoverRequest execute(
            ClusterOperations operations, FailoverOutput output, OperationRequest request) {
        return waiting(operations)
                .run(
                        request,
                        author.name(),
                        running ->
                                output.printProgress(
                                        running.request(ForcedFailoverRequest.class),
                                        running.journal(),
                                        Optional.ofNullable(running.progress())
                                                .map(OperationProgress::refusal)))
                .request(ForcedFailoverRequest.class);
    }
}
