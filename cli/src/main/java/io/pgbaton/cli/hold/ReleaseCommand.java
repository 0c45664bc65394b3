package io.pgbaton.cli.hold;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.operations.audit.OperationDetails;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton release}. */
@Command(
        name = "release",
        header = "End a hold, or acknowledge a failover, so that failovers can start again.",
        description = {
            "",
            "Repeated failovers put the cluster on hold too (failover.blockAfter); this command also ends"
                    + " that hold. If there is no hold, the command reports that and exits with status 0."
        },
        footer = {
            "# Allow failovers again after maintenance",
            "pgbaton release",
            "# Acknowledge an automatic failover, but keep an operator's hold",
            "pgbaton release --ack"
        })
public final class ReleaseCommand extends OperationCommand {

    @Option(
            names = "--ack",
            description = "Only acknowledge a failover, and keep a hold that an operator has set.")
    private boolean ack;

    @Mixin private final Author author = new Author();

    @Mixin private final OptionalReason reason = new OptionalReason();

    public ReleaseCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(ClusterOperations operations) {
        String cluster = operations.cluster();
        Optional<Hold> held =
                Optional.ofNullable(
                                operations
                                        .submit(
                                                new OperationRequest.Release(reason.text(), ack),
                                                author.name())
                                        .details())
                        .map(OperationDetails::previousHold);
        if (top().json()) {
            top().printJson(Map.of("cluster", cluster, "released", held.isPresent()));
            return 0;
        }
        top().out()
                .println(
                        held.map(hold -> describeRelease(cluster, hold))
                                .orElse("cluster " + cluster + " was not on hold"));
        return 0;
    }

    private static String describeRelease(String cluster, Hold hold) {
        return switch (hold.kind()) {
            case OPERATOR, FLEET_BUDGET ->
                    "cluster "
                            + cluster
                            + " released; the hold was set by "
                            + hold.author()
                            + ": "
                            + hold.reason();
            case AFTER_FAILOVER -> "cluster " + cluster + " released: the failover is acknowledged";
        };
    }
}
