package io.pgbaton.cli.backup;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton drill}. */
@Command(
        name = "drill",
        header = "Verify the latest backup with a restore test (drill).",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"# Test that the latest backup can be restored", "pgbaton drill now"})
public final class DrillCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private DrillCommand() {}

    /** Returns this command with its subcommand. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new DrillCommand()).addSubcommand(new Now(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: now");
    }

    /** {@code pgbaton drill now}. */
    @Command(
            name = "now",
            header =
                    "Restore the latest backup to a temporary copy, verify the copy, and delete it.",
            description = {
                "",
                "The cluster's backup-scheduler runs the drill on its own host. The result shows"
                        + " the recovery time (RTO) and the data loss (RPO) to expect.",
                "",
                "If the scheduler runs as root and may create namespaces, the copy has no network and"
                        + " can write only to its own directories. Otherwise it is not isolated, and a"
                        + " cluster with tablespaces is refused, since the copy could write to the"
                        + " original tablespaces.",
                "",
                "Exit status: 0 the backup can be restored, 1 otherwise."
            },
            footer = {
                "# Test that the latest backup of the cluster orders can be restored",
                "pgbaton drill now --cluster orders"
            })
    static final class Now extends OperationCommand {

        @Mixin private final OptionalReason reason = new OptionalReason();

        @Mixin private final Author author = new Author();

        Now(Pgbaton root) {
            super(root);
        }

        @Override
        protected int run(ClusterOperations operations) {
            RunOutput output = new RunOutput(top(), operations.cluster(), RunKind.DRILL);
            return output.printResult(
                    waiting(operations)
                            .run(
                                    new OperationRequest.Drill(reason.text()),
                                    author.name(),
                                    output::printProgress)
                            .request(BackupRun.class));
        }
    }
}
