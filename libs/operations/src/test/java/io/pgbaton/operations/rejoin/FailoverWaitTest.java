package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.StoredSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverWaitTest {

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
    private final FailoverWait wait = new FailoverWait("pg1", NOON);

    @Test
    void shouldNotDelayAStandbyOrAReplacedPrimary() {
        assertThat(
                        new FailoverWait("pg2", NOON)
                                .reason(ClusterSnapshot.read(store, "orders"), NOON))
                .isEmpty();
    }

    @Test
    void shouldWaitOnlyForALimitedTimeIfNoDeciderReacts() {
        assertThat(reasonAfter(33)).isPresent();
        assertThat(reasonAfter(34)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"too-few-reachable, false", "switchover-refused, true"})
    void shouldStartOnceTheFailoverIsRefused(String veto, boolean waits) {
        // When
        refuse(veto);

        // Then
        assertThat(reasonAfter(1).isPresent()).isEqualTo(waits);
    }

    @Test
    void shouldWaitDuringAHoldAndThenForTheFailover() {
        // When
        store.put(Key.hold("orders"), new Hold(Hold.Kind.OPERATOR, "ann", "racks", NOON, null));
        refuse("on-hold");

        // Then
        assertThat(reasonAfter(3600))
                .hasValueSatisfying(why -> assertThat(why).contains("held by ann"));

        // When
        store.delete(Key.hold("orders"));

        // Then
        assertThat(reasonAfter(3601)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"AFTER_FAILOVER, pgbaton", "OPERATOR, pgbaton restart"})
    void shouldStartUnderAHoldThatPgbatonHasSet(Hold.Kind kind, String author) {
        // When
        store.put(Key.hold("orders"), new Hold(kind, author, "its own", NOON, null));
        refuse("on-hold");

        // Then
        assertThat(reasonAfter(1)).isEmpty();
    }

    private void refuse(String veto) {
        store.put(Key.refusal("orders"), new Refusal(Epoch.FIRST, veto, "why", Map.of(), NOON));
    }

    private Optional<String> reasonAfter(int seconds) {
        return wait.reason(ClusterSnapshot.read(store, "orders"), NOON.plusSeconds(seconds));
    }
}
