package io.pgbaton.gateway.status;

import io.pgbaton.cluster.text.Failures;
import io.pgbaton.operations.status.ClusterStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Records each standby's replication lag over the last hour, or since this gateway started. */
public final class LagHistory implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(LagHistory.class);
    private static final int MINUTES = 60;

    private final Supplier<List<ClusterStatus>> statuses;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("lag-history").factory());
    private Map<String, Map<String, List<@Nullable Double>>> clusters = Map.of();

    public LagHistory(Supplier<List<ClusterStatus>> statuses) {
        this.statuses = statuses;
    }

    /** Starts sampling once a minute. */
    public void start() {
        timer.scheduleAtFixedRate(this::sample, 0, 1, TimeUnit.MINUTES);
    }

    /** Records each standby's current lag. */
    void sample() {
        try {
            add(statuses.get());
        } catch (RuntimeException e) {
            LOG.infof("cannot sample replication lag cause=%s", Failures.reason(e, LOG));
        }
    }

    private synchronized void add(List<ClusterStatus> seen) {
        Map<String, Map<String, List<@Nullable Double>>> next = new HashMap<>();
        for (ClusterStatus status : seen) {
            Map<String, List<@Nullable Double>> nodes = new LinkedHashMap<>();
            for (ClusterStatus.NodeLine node : status.nodes()) {
                List<@Nullable Double> minutes =
                        new ArrayList<>(of(status.cluster()).getOrDefault(node.node(), List.of()));
                minutes.add(lagSeconds(node));
                int surplus = Math.max(0, minutes.size() - MINUTES);
                nodes.put(node.node(), minutes.subList(surplus, minutes.size()));
            }
            next.put(status.cluster(), nodes);
        }
        clusters = next;
    }

    /**
     * Returns a node's lag in seconds, or null if unknown. A standby that has all WAL has no lag,
     * however old the last commit is.
     */
    private static @Nullable Double lagSeconds(ClusterStatus.NodeLine node) {
        Long bytes = node.lagBytes();
        Double seconds = node.lagSeconds();
        if (bytes == null || seconds == null) {
            return null;
        }
        return bytes == 0 ? 0 : Math.max(0, Math.round(seconds * 10) / 10.0);
    }

    /**
     * Returns each node's lag in seconds, one value per minute and the newest last. A value is null
     * if the lag was unknown.
     */
    public synchronized Map<String, List<@Nullable Double>> of(String cluster) {
        return clusters.getOrDefault(cluster, Map.of());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
