package io.pgbaton.coordinator.kubernetes;

import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.NodePods;
import io.pgbaton.coordinator.context.PoolPods;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodLabelerTest {

    private static final NodePods.Labels NONE = new NodePods.Labels(null, false);

    private static final String NEW_SIDE =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes: [{ name: pg1-18, host: 10.0.0.1 }, { name: pg2-18, host: 10.0.0.2 }]
              credentials:
                control: { user: pgbaton, passwordFile: /control }
                monitor: { user: pgbaton_monitor, passwordFile: /monitor }
                replication: { user: pgbaton_repl, passFile: /pgpass }
            """;

    private final DeciderFixture fixture = new DeciderFixture("");

    /**
     * The client library may throw any exception, and that must not stop the labels from being
     * updated.
     */
    @Test
    void shouldContinueAfterAnUnexpectedException() {
        // Given
        Pods pods = new Pods();
        AlertBoard alerts = new AlertBoard(fixture.store, "orders", null, event -> {});

        // When
        try (PodLabeler podLabeler = new PodLabeler(decider(pods, null), pods, alerts)) {

            // Then
            await().until(() -> "primary".equals(pods.labels("pg1").orElseThrow().role()));
        }
    }

    @Test
    void shouldUnlabelTheInactiveSideOfAnUpgrade() {
        // Given: this pod was the primary before a switchback
        Pods pods = new Pods();
        pods.labels.put("pg1-18", new NodePods.Labels("primary", true));
        AlertBoard alerts = new AlertBoard(fixture.store, "orders", null, event -> {});
        MajorUpgrade upgrade =
                MajorUpgrade.request("id", "ann", Instant.EPOCH, 17, 18, NEW_SIDE, "pg1-18", "pg1");

        // When
        try (PodLabeler _ = new PodLabeler(decider(pods, upgrade), pods, alerts)) {

            // Then
            await().until(() -> pods.labels("pg1-18").orElseThrow().equals(NONE));
            await().until(() -> "primary".equals(pods.labels("pg1").orElseThrow().role()));
        }
    }

    private DeciderContext decider(NodePods pods, @Nullable MajorUpgrade upgrade) {
        ClusterView view =
                new ClusterView(
                        "orders",
                        1,
                        fixture.context.spec(),
                        null,
                        null,
                        new Versioned<>(fixture.topology("pg1"), 1, 1),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        upgrade == null ? null : new Versioned<>(upgrade, 1, 1),
                        null,
                        null);
        return new DeciderContext(
                "orders",
                fixture.store,
                () -> fixture.store,
                () -> Optional.of(view),
                new EvidenceFeed(),
                new PoolFeed(),
                new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty),
                fixture.context.dialer(),
                fixture.context.timing(),
                event -> {},
                fixture.context.clock(),
                host -> {},
                pods,
                new RoutineLogins(System::nanoTime),
                _ -> true,
                NodeRestarts.onThreads());
    }

    private static final class Pods implements NodePods {

        private final Map<String, Labels> labels = new ConcurrentHashMap<>();
        private final AtomicBoolean failed = new AtomicBoolean();

        @Override
        public Optional<Labels> labels(String node) {
            return Optional.of(labels.getOrDefault(node, NONE));
        }

        @Override
        public void setLabels(String node, Labels next) {
            if (!failed.getAndSet(true)) {
                throw new IllegalStateException("nobody foresaw this");
            }
            labels.put(node, next);
        }

        @Override
        public Optional<String> host(String node) {
            return Optional.empty();
        }

        @Override
        public PoolPods pools() {
            return new InMemoryPoolPods();
        }

        @Override
        public Optional<String> unavailableReason() {
            return Optional.empty();
        }

        @Override
        public Duration maxDuration() {
            return Duration.ZERO;
        }

        @Override
        public Optional<String> run(ClusterSpec.Node node) {
            return Optional.empty();
        }
    }
}
