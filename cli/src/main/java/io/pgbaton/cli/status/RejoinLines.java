package io.pgbaton.cli.status;

import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.operations.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the status lines for nodes that rejoined in this epoch, with the data that they lost, and
 * for nodes that must still be re-cloned.
 */
final class RejoinLines {

    private RejoinLines() {}

    static List<String> of(ClusterStatus status) {
        List<String> lines = new ArrayList<>();
        for (Rejoin rejoin : status.rejoins()) {
            Rejoin.Lost lost = rejoin.lost();
            lines.add(
                    "%s  %s, %s %s%s%s"
                            .formatted(
                                    rejoin.told() ? "rejoined" : "rejoining",
                                    rejoin.node(),
                                    rejoin.how().label(),
                                    Times.since(rejoin.at(), status.at()),
                                    lost == null ? "" : ": lost " + lost,
                                    rejoin.kept() == null
                                            ? ""
                                            : "; its previous data is saved in " + rejoin.kept()));
        }
        status.toReclone()
                .forEach((node, epoch) ->
                        lines.add(
                                "reclone   %s: has or may have diverged from the primary's timeline in epoch %s"
                                        .formatted(node, epoch)));
        return lines;
    }
}
