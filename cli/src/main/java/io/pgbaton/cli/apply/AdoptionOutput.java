package io.pgbaton.cli.apply;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.operations.apply.AdoptionEnd;
import java.time.Duration;
import java.util.TreeMap;

/** Prints the progress and result of a new cluster's adoption, as text or as JSON. */
final class AdoptionOutput {

    private final Pgbaton root;
    private final ClusterSpec spec;
    private final String cluster;

    AdoptionOutput(Pgbaton root, ClusterSpec spec) {
        this.root = root;
        this.spec = spec;
        this.cluster = spec.name();
    }

    /** Reports that the command is waiting for the adoption. */
    void printWaiting() {
        if (!root.json()) {
            root.out().println("cluster " + cluster + " stored; waiting for its adoption");
            root.out().flush();
        }
    }

    /**
     * Prints the result of the adoption and returns the exit status.
     *
     * @param timeout how long the command waited
     * @throws CommandException if the cluster was neither adopted nor refused in that time
     */
    int printResult(AdoptionEnd end, Duration timeout) {
        return switch (end) {
            case AdoptionEnd.Adopted(Topology topology) -> adopted(topology);
            case AdoptionEnd.Refused(Refusal refusal) -> refused(refusal);
            case AdoptionEnd.Open(boolean decided) -> throw timeoutError(decided, timeout);
        };
    }

    private int adopted(Topology topology) {
        if (root.json()) {
            root.printJson(topology);
            return 0;
        }
        if (spec.isRemote(topology.primary())) {
            root.out()
                    .println(
                            "cluster %s replicates from the other site: epoch %s, primary %s; see pgbaton site status"
                                    .formatted(cluster, topology.epoch(), topology.primary()));
            return 0;
        }
        root.out()
                .println(
                        "cluster %s adopted: epoch %s, primary %s, %s"
                                .formatted(
                                        cluster,
                                        topology.epoch(),
                                        topology.primary(),
                                        topology.rule().standbyNames()));
        return 0;
    }

    private int refused(Refusal refusal) {
        if (root.json()) {
            root.printJson(refusal);
            return 1;
        }
        root.out().flush();
        root.err()
                .println(
                        "pgbaton: the adoption of "
                                + cluster
                                + " was refused ("
                                + refusal.veto()
                                + "), and nothing was changed on its nodes: "
                                + refusal.reason());
        new TreeMap<>(refusal.nodes())
                .forEach((n, why) -> root.err().println("  " + n + ": " + why));
        root.err()
                .println(
                        "  The adoption is retried automatically; to check it, run: pgbaton status -c "
                                + cluster);
        return 1;
    }

    private CommandException timeoutError(boolean decided, Duration timeout) {
        return new CommandException(
                "cluster "
                        + cluster
                        + " is stored, but was neither adopted nor refused within "
                        + timeout.toSeconds()
                        + " s; "
                        + (decided
                                ? "a failover-coordinator is working on it; run: pgbaton status -c "
                                        + cluster
                                : "no failover-coordinator manages this cluster; start one"));
    }
}
