package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.FakeDecider;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LimitRestartsTest {

    private final FakeDecider decider = new FakeDecider();
    private final List<String> restarted = new ArrayList<>();
    private final Map<String, Map<String, AgedObservation>> seen = new HashMap<>();
    private final LimitRestarts restarts =
            new LimitRestarts(
                    recordingRestarts(decider.context),
                    new NodeRestarts(decider::nanos, Runnable::run));

    @BeforeEach
    void pauseBothStandbys() {
        report("pg1", true, "0/100");
        report("pg3", true, "0/100");
    }

    @Test
    void shouldRestartTheSecondStandbyOnlyWhenTheFirstIsBack() {
        // When
        check(false);
        seen.remove("pg1");
        decider.pass(Duration.ofHours(1));
        check(false);

        // Then
        assertThat(restarted).containsExactly("pg1");

        // When
        report("pg1", false, "0/200");
        check(false);

        // Then
        assertThat(restarted).containsExactly("pg1", "pg3");
    }

    @Test
    void shouldRestartAllDuringARecoveryAndAgainOnlyAfterAMinuteOrForAnotherRecord() {
        // When
        check(true);
        report("pg3", true, "0/200");
        check(true);

        // Then
        assertThat(restarted).containsExactly("pg1", "pg3", "pg3");

        // When
        report("pg3", false, "0/300");
        decider.pass(Duration.ofMinutes(1));
        check(true);

        // Then
        assertThat(restarted).containsExactly("pg1", "pg3", "pg3", "pg1");
    }

    private void check(boolean recovering) {
        restarts.restartBlockedStandbys(new Evidence(seen), recovering);
    }

    private void report(String node, boolean paused, String replayed) {
        NodeState state =
                new NodeState(
                        true,
                        1,
                        null,
                        "0/300",
                        replayed,
                        paused,
                        false,
                        "",
                        null,
                        "7",
                        170011,
                        List.of(),
                        new NodeState.Receiver("streaming", "10.0.0.2", 5432, null, 1L),
                        List.of(),
                        Map.of(),
                        null,
                        false,
                        paused,
                        null,
                        null);
        NodeObserved observed =
                new NodeObserved(
                        "orders",
                        "a",
                        node,
                        Instant.EPOCH,
                        ProbeOutcome.ANSWERED,
                        Instant.EPOCH,
                        0,
                        1,
                        null,
                        1,
                        null,
                        state,
                        null,
                        null,
                        null,
                        null);
        seen.put(node, Map.of("a", new AgedObservation(observed, Duration.ZERO)));
    }

    private RecoveryContext recordingRestarts(RecoveryContext usual) {
        NodeRestart recording =
                new NodeRestart() {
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
                        restarted.add(node.name());
                        return Optional.empty();
                    }
                };
        return TestContexts.recovery(
                usual.spec(),
                usual.dialer(),
                usual.guard(),
                usual.timing(),
                usual.events(),
                usual.clock(),
                recording);
    }
}
