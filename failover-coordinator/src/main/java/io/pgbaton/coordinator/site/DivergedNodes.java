package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.coordinator.domain.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The remote nodes that cannot follow the primary with their current data. Thread-safe. */
final class DivergedNodes {

    /**
     * A comparison takes several logins and the primary's control lock, and a diverged node may
     * wait days for an operator. Only the repair that it needs can change, when WAL is removed.
     */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    private final Map<String, Divergence> nodes = new ConcurrentHashMap<>();
    private final Timers timers;

    /**
     * @param replayed the node's replay position when it was compared with that epoch's primary
     */
    private record Divergence(Epoch epoch, Rejoin.How repair, Lsn replayed) {}

    DivergedNodes(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    void add(String node, Epoch epoch, Rejoin.How repair, Lsn replayed) {
        timers.postpone(node, RECHECK_INTERVAL);
        nodes.put(node, new Divergence(epoch, repair, replayed));
    }

    /**
     * Forgets the nodes that were compared in another epoch, or whose data has changed since.
     *
     * @param replayed returns a node's replay position, or empty if the node does not respond
     */
    void forgetOutdated(Epoch epoch, Function<String, Optional<Lsn>> replayed) {
        nodes.entrySet()
                .removeIf(node -> {
                    Divergence found = node.getValue();
                    return !found.epoch().equals(epoch)
                            || !replayed.apply(node.getKey())
                                    .orElse(found.replayed())
                                    .equals(found.replayed());
                });
    }

    /** Returns whether to try to repoint a node that does not follow the primary. */
    boolean isRepairDue(String node) {
        return !nodes.containsKey(node) || timers.isDue(node);
    }

    /** Returns the repair that each node needs. */
    Map<String, Rejoin.How> repairs() {
        Map<String, Rejoin.How> repairs = new TreeMap<>();
        nodes.forEach((node, found) -> repairs.put(node, found.repair()));
        return repairs;
    }
}
