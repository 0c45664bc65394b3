package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedStopTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final MemoryStore store =
            new MemoryStore()
                    .put(
                            Key.spec("orders"),
                            new StoredSpec(ClusterFiles.text(3, "pg%d", "pg%d", ""), "ann", NOON))
                    .put(
                            Key.topology("orders"),
                            new Topology(
                                    Epoch.FIRST,
                                    "pg1",
                                    new QuorumRule(
                                            Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2")), 1),
                                    null,
                                    1,
                                    NOON,
                                    "adoption"));

    @Test
    void shouldSwitchOverFromThePrimaryAndTerminateWhatTheStopWouldEnd() {
        // When
        new EtcdOperations(store, "orders", () -> NOON)
                .submit((PlannedStop.SwitchOver) plan("pg1"), "pg1");

        // Then
        SwitchoverRequest request = Objects.requireNonNull(store.value(Key.switchover("orders")));
        assertThat(request.precedesStop()).isTrue();
        assertThat(request.acceptsRisks()).isTrue();
        assertThat(request.drain()).isEqualTo(new SwitchoverRequest.Drain(20_000, true, 10_000L));
    }

    @Test
    void shouldStopAStandbyAtOnce() {
        assertThat(plan("pg2")).isEqualTo(new PlannedStop.StopNow("it is not the primary"));
    }

    @ParameterizedTest
    @CsvSource({"OPERATOR, false", "AFTER_FAILOVER, true"})
    void shouldRespectOnlyAnOperatorsHold(Hold.Kind kind, boolean switches) {
        // When
        store.put(Key.hold("orders"), new Hold(kind, "ann", "racks", NOON, null));

        // Then
        assertThat(plan("pg1") instanceof PlannedStop.SwitchOver).isEqualTo(switches);
    }

    @ParameterizedTest
    @CsvSource({"block, false", "degrade, true"})
    void shouldNotHandOverToANodeThatCouldNotCommitAlone(String whenShort, boolean switches) {
        // When
        store.put(
                Key.spec("orders"),
                new StoredSpec(
                        ClusterFiles.text(
                                2,
                                "pg%d",
                                "pg%d",
                                "  durability: { whenShort: " + whenShort + " }\n"),
                        "ann",
                        NOON));

        // Then
        assertThat(plan("pg1") instanceof PlannedStop.SwitchOver).isEqualTo(switches);
    }

    private PlannedStop plan(String node) {
        return PlannedStop.of(
                ClusterSnapshot.read(store, "orders"), node, Duration.ofSeconds(20), NOON);
    }
}
