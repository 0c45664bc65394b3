package io.pgbaton.lab.chaos;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Polls the topology and the current refusal in etcd on a background thread. */
final class TopologyWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final EtcdJsonClient etcd;
    private final Consumer<String> notes;
    private final Map<String, Refusal> refusals = new LinkedHashMap<>();
    private final Optional<Refusal> initialRefusal;
    private final Thread thread;
    private volatile Topology topology;
    private volatile boolean stopping;

    /**
     * Starts polling.
     *
     * @param before the topology at the start
     * @param notes receives a message for each change
     */
    TopologyWatch(EtcdJsonClient etcd, Topology before, Consumer<String> notes) {
        this.etcd = etcd;
        this.topology = before;
        this.notes = notes;
        this.initialRefusal = etcd.get(Key.refusal(LabClusterFile.CLUSTER));
        this.thread = Thread.ofPlatform().daemon().name("cluster-watch").start(this::poll);
    }

    /** Returns the latest topology that was read. */
    Topology topology() {
        return topology;
    }

    /**
     * Returns all refusals since the start, oldest first, once for each combination of epoch,
     * reason and nodes.
     */
    List<Refusal> refusals() {
        synchronized (refusals) {
            return List.copyOf(refusals.values());
        }
    }

    @Override
    public void close() {
        stopping = true;
        LockSupport.unpark(thread);
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        while (!stopping) {
            etcd.get(Key.topology(LabClusterFile.CLUSTER)).ifPresent(this::record);
            etcd.get(Key.refusal(LabClusterFile.CLUSTER)).ifPresent(this::record);
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    private void record(Topology now) {
        Topology before = topology;
        topology = now;
        if (!now.epoch().equals(before.epoch()) || !now.rules().equals(before.rules())) {
            notes.accept("sealed: %s, pending: %s".formatted(now.rule(), now.pending()));
        }
    }

    private void record(Refusal refusal) {
        if (initialRefusal.equals(Optional.of(refusal))) {
            return;
        }
        synchronized (refusals) {
            String which = refusal.epoch() + refusal.veto() + refusal.nodes();
            if (refusals.put(which, refusal) == null) {
                notes.accept(
                        "refused (%s): %s %s"
                                .formatted(refusal.veto(), refusal.reason(), refusal.nodes()));
            }
        }
    }
}
