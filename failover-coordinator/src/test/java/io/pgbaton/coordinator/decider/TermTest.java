package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.Event;
import io.pgbaton.events.TopologyChanged;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.RestoreRequests;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TermTest {

    private static final ClusterSpec SPEC = ClusterFiles.orders("pg%d", "pg%d.invalid", "");

    private static final Topology TOPOLOGY =
            new Topology(
                    new Epoch(7),
                    "pg2",
                    new QuorumRule(new Epoch(7), "pg2", new TreeSet<>(List.of("pg3")), 1),
                    null,
                    4,
                    Instant.parse("2026-01-02T03:04:05Z"),
                    "failover: dead");

    private final MemoryStore store = new MemoryStore();
    private final List<Event> reported = new CopyOnWriteArrayList<>();
    private final EvidenceFeed evidence = new EvidenceFeed();
    private volatile ClusterView view = view(1, null);
    private final Turns turns = new Turns(() -> 0);
    private final Term term = new Term(context(), elect(), store.lease(Duration.ofHours(1)), turns);

    @AfterEach
    void end() {
        term.end();
    }

    /** The previous decider may have died after the seal and before publishing the topology. */
    @Test
    void shouldPublishTheSealedTopologyWhenItBegins() {
        // Given
        store.put(Key.topology("orders"), TOPOLOGY);

        // When
        Thread.ofVirtual().start(term);

        // Then
        await().until(() -> !reported.isEmpty());
        assertThat(reported.getFirst())
                .isEqualTo(
                        new TopologyChanged(
                                "orders",
                                7,
                                "pg2",
                                4,
                                List.of("pg3"),
                                1,
                                true,
                                TOPOLOGY.since(),
                                "failover: dead"));
    }

    @Test
    void shouldWaitForItsTurnDuringAnOverload() {
        // Given
        store.put(Key.topology("orders"), TOPOLOGY);
        occupyTheTurns();

        // When
        Thread.ofVirtual().start(term);

        // Then
        await().until(() -> turns.waiting().contains("orders"));
        assertThat(reported).isEmpty();
        turns.release("carts");
        await().until(() -> !reported.isEmpty());
    }

    @Test
    void shouldNotWaitForATurnWithARequest() {
        // Given
        store.put(Key.topology("orders"), TOPOLOGY);
        view = view(191, new Versioned<>(plannedRestore(), 150, 190));
        occupyTheTurns();

        // When
        Thread.ofVirtual().start(term);

        // Then
        await().until(() -> !reported.isEmpty());
    }

    private void occupyTheTurns() {
        turns.recordSlow("a");
        turns.recordSlow("b");
        assertThat(turns.claim("carts", false)).isTrue();
    }

    /** A term can begin with the view from before etcd lost its data. */
    @Test
    void shouldSeeARequestAfterTheRevisionHasGoneBack() {
        // Given
        view = view(191, new Versioned<>(plannedRestore(), 150, 190));
        Thread.ofVirtual().start(term);
        await().until(() -> store.get(Key.refusal("orders")).isPresent());

        // When
        store.put(Key.restoration("orders"), plannedRestore());
        Versioned<Restoration> stored = store.get(Key.restoration("orders")).orElseThrow();
        view = view(stored.modRevision(), stored);

        // Then
        await().untilAsserted(() ->
                assertThat(store.get(Key.restoration("orders")).orElseThrow().value().answer())
                        .contains("pg1"));
    }

    private LeaderGuard elect() {
        Key<Member> key = Key.decider("orders");
        store.put(key, new Member("coordinator-1", "localhost:8082", Instant.EPOCH));
        return new LeaderGuard(key, store.get(key).orElseThrow().createRevision());
    }

    private Restoration plannedRestore() {
        return new RestoreRequests(store, "orders", Clock.systemUTC())
                .plan(
                        SPEC,
                        new RestoreRequests.RestoreParameters(
                                Requester.selfDeclared("ann", null),
                                RecoveryTarget.LATEST,
                                null,
                                Set.of(),
                                false));
    }

    private DeciderContext context() {
        return TestContexts.decider(
                "orders",
                store,
                () -> Optional.of(view),
                evidence,
                new PoolFeed(),
                new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty),
                (address, login, timeout) -> {
                    throw new NodeException(NodeException.Kind.REFUSED, null, address + " refused");
                },
                Timing.DEFAULT,
                reported::add,
                Clock.systemUTC(),
                host -> {});
    }

    private static ClusterView view(long revision, @Nullable Versioned<Restoration> restore) {
        return new ClusterView(
                "orders", revision, SPEC, null, null, null, null, null, null, null, null, null,
                null, restore, null, null, null);
    }
}
