package io.pgbaton.cluster.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The automatic failovers that started recently in all clusters that share one etcd. Each decider
 * adds its entry in the transaction that starts the epoch, so that concurrent failovers cannot miss
 * each other in the count.
 *
 * @param begun the latest automatic failover of each cluster; expired entries are dropped by the
 *     next write
 */
public record FleetLedger(List<Entry> begun) {

    /** A ledger without any failovers. */
    public static final FleetLedger EMPTY = new FleetLedger(List.of());

    /**
     * One automatic failover.
     *
     * @param at when the failover started, by the decider's wall clock
     */
    public record Entry(String cluster, Instant at) {}

    public FleetLedger {
        begun = List.copyOf(begun);
    }

    /**
     * Returns the clusters, other than the given one, that started a failover within the window
     * that ends now.
     */
    public SortedSet<String> otherRecentClusters(String cluster, Instant now, Duration window) {
        SortedSet<String> others = new TreeSet<>();
        for (Entry entry : begun) {
            if (!entry.cluster().equals(cluster) && within(entry, now, window)) {
                others.add(entry.cluster());
            }
        }
        return others;
    }

    /**
     * Returns a copy of this ledger with a failover that the cluster starts now, and without
     * expired entries.
     */
    public FleetLedger withFailover(String cluster, Instant now, Duration window) {
        List<Entry> next = new ArrayList<>();
        begun.stream()
                .filter(entry -> !entry.cluster().equals(cluster) && within(entry, now, window))
                .forEach(next::add);
        next.add(new Entry(cluster, now));
        next.sort(Comparator.comparing(Entry::cluster));
        return new FleetLedger(next);
    }

    /**
     * Returns whether an entry is within the window. An entry dated in the future, by a clock that
     * runs ahead, counts as current.
     */
    private static boolean within(Entry entry, Instant now, Duration window) {
        return entry.at().plus(window).isAfter(now);
    }
}
