package io.pgbaton.cluster.domain;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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
     * @param domains the Kubernetes node and zone whose loss would explain the failover; empty if
     *     there are none
     */
    public record Entry(
            String cluster,
            Instant at,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> domains) {

        public Entry {
            domains = List.copyOf(Objects.requireNonNullElse(domains, List.of()));
        }

        public Entry(String cluster, Instant at) {
            this(cluster, at, List.of());
        }
    }

    public FleetLedger {
        begun = List.copyOf(begun);
    }

    /**
     * Returns the other clusters that started a failover within the window before the given one,
     * except those that share a failure domain with it.
     */
    public SortedSet<String> otherRecentClusters(Entry next, Duration window) {
        SortedSet<String> others = new TreeSet<>();
        for (Entry entry : begun) {
            if (!entry.cluster().equals(next.cluster())
                    && within(entry, next.at(), window)
                    && Collections.disjoint(entry.domains(), next.domains())) {
                others.add(entry.cluster());
            }
        }
        return others;
    }

    /** Returns a copy of this ledger with one more failover, and without expired entries. */
    public FleetLedger withFailover(Entry added, Duration window) {
        List<Entry> next = new ArrayList<>();
        begun.stream()
                .filter(entry ->
                        !entry.cluster().equals(added.cluster())
                                && within(entry, added.at(), window))
                .forEach(next::add);
        next.add(added);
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
