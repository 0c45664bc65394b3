package io.pgbaton.monitor;

import io.pgbaton.cluster.store.Store.StoreHealth;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.monitor.domain.Demand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest observation of each node, each pool and etcd, and the nodes that could not be
 * probed. Thread-safe; never blocks.
 */
final class Observations {

    private final NavigableMap<Subject, Stored<NodeObserved>> nodes = new ConcurrentSkipListMap<>();
    private final NavigableMap<Subject, Stored<PoolObserved>> pools = new ConcurrentSkipListMap<>();
    private final Map<Subject, String> notAsked = new ConcurrentSkipListMap<>();
    private final Map<String, String> writable = new ConcurrentHashMap<>();
    private final ChangeSignal newsSignal = new ChangeSignal();
    private final Demand demand = new Demand();
    private volatile StoreHealth etcd = new StoreHealth(false, List.of(), List.of());

    /**
     * Random, so that a sequence number of an earlier process is not mistaken for a current one.
     */
    private final long firstSequence = ThreadLocalRandom.current().nextLong(1, 1L << 52);

    private long sequence = firstSequence;

    /** An observation, numbered in the order of storing. */
    private record Stored<T>(T seen, long sequence) {}

    private record Subject(String cluster, String name) implements Comparable<Subject> {
        @Override
        public int compareTo(Subject other) {
            int byCluster = cluster.compareTo(other.cluster);
            return byCluster != 0 ? byCluster : name.compareTo(other.name);
        }
    }

    /** Returns the signal that fires when a newly stored observation shows a significant change. */
    ChangeSignal newsSignal() {
        return newsSignal;
    }

    Demand demand() {
        return demand;
    }

    /** Stores a node's observation and returns the previous one, or null if there was none. */
    @Nullable NodeObserved put(NodeObserved seen) {
        if (seen.state() != null && !seen.state().inRecovery()) {
            writable.put(seen.cluster(), seen.node());
        }
        Subject subject = new Subject(seen.cluster(), seen.node());
        notAsked.remove(subject);
        return store(nodes, subject, seen);
    }

    /**
     * Replaces a node's observation after a ping. It keeps its sequence number, because an idle
     * cluster's decider does not need it.
     */
    void confirm(NodeObserved seen) {
        nodes.computeIfPresent(
                new Subject(seen.cluster(), seen.node()),
                (_, before) -> new Stored<>(seen, before.sequence()));
    }

    private synchronized <T> @Nullable T store(
            Map<Subject, Stored<T>> all, Subject subject, T seen) {
        Stored<T> before = all.put(subject, new Stored<>(seen, ++sequence));
        return before == null ? null : before.seen();
    }

    private synchronized long lastSequence() {
        return sequence;
    }

    /**
     * Records that a node could not be probed, and removes its observation until a probe is
     * possible again.
     *
     * @return whether the reason differs from the one recorded before
     */
    boolean notAsked(String cluster, String node, String problem) {
        Subject subject = new Subject(cluster, node);
        nodes.remove(subject);
        return !problem.equals(notAsked.put(subject, problem));
    }

    /** Returns the reason for each node that cannot be probed, keyed by {@code cluster/node}. */
    SortedMap<String, String> notAsked() {
        SortedMap<String, String> problems = new TreeMap<>();
        notAsked.forEach((s, problem) -> problems.put(s.cluster() + "/" + s.name(), problem));
        return problems;
    }

    /** Stores a pool's observation and returns the previous one, or null if there was none. */
    @Nullable PoolObserved put(PoolObserved seen) {
        return store(pools, new Subject(seen.cluster(), seen.pool()), seen);
    }

    void put(StoreHealth seen) {
        etcd = seen;
        demand.setQuorum(seen.quorum());
    }

    /** Returns etcd's latest health. Before the first check, it shows no quorum and no members. */
    StoreHealth etcd() {
        return etcd;
    }

    void forgetNode(String cluster, String node) {
        Subject subject = new Subject(cluster, node);
        nodes.remove(subject);
        notAsked.remove(subject);
    }

    void forgetPool(String cluster, String pool) {
        pools.remove(new Subject(cluster, pool));
    }

    /**
     * Returns the node that most recently reported being writable, or null if none has. That node
     * may have failed since.
     */
    @Nullable String lastWritableNode(String cluster) {
        return writable.get(cluster);
    }

    /**
     * Returns the latest observations of one cluster or of all clusters.
     *
     * @param at the current time, by the wall clock that also timestamps the observations
     * @param cluster the cluster's name, or null for all clusters
     */
    Newest newest(String vantage, Instant at, boolean overloaded, @Nullable String cluster) {

        // Read the counter before the observations, so that a concurrent change is reported twice
        // rather than missed.
        long changeCount = newsSignal.count();
        List<String> clusters = cluster == null ? null : List.of(cluster);
        return response(vantage, at, changeCount, overloaded, clusters);
    }

    /** Returns the latest observations of the clusters that have changed since this counter. */
    Newest changedSince(String vantage, Instant at, boolean overloaded, long known) {
        long changeCount = newsSignal.count();
        List<String> clusters =
                known < 0 || known > changeCount ? null : newsSignal.changedSince(known);
        return response(vantage, at, changeCount, overloaded, clusters);
    }

    /**
     * Returns what a decider lacks: all observations of its busy clusters, and those of its other
     * clusters that were stored after its previous poll.
     *
     * @param known the sequence number of the previous response
     */
    Newest storedSince(
            String vantage,
            Instant at,
            boolean overloaded,
            String coordinator,
            Set<String> busy,
            long known) {
        long changeCount = newsSignal.count();
        long last = lastSequence();
        List<String> clusters = demand.clustersOf(coordinator, busy);
        ToLongFunction<String> after =
                cluster ->
                        known < firstSequence || known > last || busy.contains(cluster) ? 0 : known;
        return new Newest(
                vantage,
                at,
                changeCount,
                last,
                overloaded,
                clusters,
                of(nodes, clusters, after),
                of(pools, clusters, after),
                etcd);
    }

    private Newest response(
            String vantage,
            Instant at,
            long changeCount,
            boolean overloaded,
            @Nullable List<String> clusters) {
        return new Newest(
                vantage,
                at,
                changeCount,
                null,
                overloaded,
                clusters,
                of(nodes, clusters, _ -> 0),
                of(pools, clusters, _ -> 0),
                etcd);
    }

    /**
     * @param after the sequence number up to which a cluster's observations are omitted
     */
    private static <T> List<T> of(
            NavigableMap<Subject, Stored<T>> all,
            @Nullable List<String> clusters,
            ToLongFunction<String> after) {
        if (clusters == null) {
            return all.values().stream().map(Stored::seen).toList();
        }
        List<T> found = new ArrayList<>();
        for (String name : clusters) {
            long known = after.applyAsLong(name);
            for (Stored<T> one :
                    all.subMap(new Subject(name, ""), new Subject(name + '\0', "")).values()) {
                if (one.sequence() > known) {
                    found.add(one.seen());
                }
            }
        }
        return found;
    }

    /**
     * The body of {@code GET /observations}.
     *
     * @param at the time of the response by the monitor's wall clock, from which a client can
     *     compute an observation's age even if its own clock differs
     * @param news the number of significant changes since the monitor started
     * @param sequence the value of {@code since} for the next poll; null unless the request had one
     * @param overloaded whether the monitor gets too little CPU time to report timeouts
     * @param clusters the clusters to which the response is limited; null if it has all
     * @param etcd whether an etcd quorum responds to this vantage, and which members do
     */
    record Newest(
            String vantage,
            Instant at,
            long news,
            @Nullable Long sequence,
            boolean overloaded,
            @Nullable List<String> clusters,
            List<NodeObserved> nodes,
            List<PoolObserved> pools,
            StoreHealth etcd) {}
}
