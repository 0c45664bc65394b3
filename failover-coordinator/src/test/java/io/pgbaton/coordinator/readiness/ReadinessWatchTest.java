package io.pgbaton.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the scheduling and alerts of {@link ReadinessWatch}, with nodes to which every connection
 * fails. ReadinessIT tests the checks themselves on real servers.
 */
class ReadinessWatchTest {

    private static final Promise MINE = new Promise(new Epoch(4), 7);

    private final DeciderFixture fixture = new DeciderFixture("");
    private NodeException.Kind failure = NodeException.Kind.REJECTED;
    private long nanos;
    private final ReadinessWatch watch =
            new ReadinessWatch(context(), () -> nanos, new RoutineLogins(() -> 0));

    @Test
    void shouldNotForecastThatANodeIsReadyBeforeTheFirstCheck() {
        // When
        Forecast.Succession forecast =
                watch.adjustForecast(new Forecast.Succession.Of(List.of("pg2")));

        // Then
        assertThat(forecast).isEqualTo(new Forecast.Succession.Unchecked(List.of("pg2")));
    }

    @Test
    void shouldAlertOnAProblemThatIsFoundTwice() {
        // When
        watch.check(MINE, "pg1");
        boolean early = !fixture.reported.isEmpty();
        watch.check(MINE, "pg1");

        // Then
        assertThat(early).isFalse();
        await().untilAsserted(() -> assertThat(fixture.reported).hasSize(1));
        assertThat(fixture.reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.alert()).isEqualTo("not-ready");
                            assertThat(opened.severity()).isEqualTo("critical");
                            assertThat(opened.text()).contains("pg1: role c cannot log in");
                        });
    }

    /** The problem that was found earlier may be the reason why the node does not come back. */
    @Test
    void shouldStillKnowWhatANodeLackedWhenItWentDown() {
        // Given
        watch.check(MINE, "pg1");

        // When
        failure = NodeException.Kind.REFUSED;
        watch.check(MINE, "pg1");

        // Then
        assertThat(watch.lastResult().unmodifiableNodes()).containsOnlyKeys("pg1", "pg2", "pg3");
    }

    @Test
    void shouldLeaveANodeThatIsDownToOtherChecks() {
        // Given
        failure = NodeException.Kind.SILENT;

        // When
        watch.check(MINE, "pg1");

        // Then
        assertThat(watch.lastResult().defects()).isEmpty();
    }

    /**
     * The shorter interval raises the alert within a minute, and resolves it soon after the fix.
     */
    @Test
    void shouldCheckAgainSoonerIfAProblemWasFound() {
        // Given
        watch.check(MINE, "pg1");

        // Then
        assertThat(dueAfter(Duration.ofSeconds(2))).isFalse();
        assertThat(dueAfter(Duration.ofSeconds(3))).isTrue();
    }

    @Test
    void shouldSlowDownAgainIfAProblemLasts() {
        // Given
        for (int check = 0; check < 4; check++) {
            watch.check(MINE, "pg1");
        }

        // Then
        assertThat(dueAfter(Duration.ofSeconds(14))).isFalse();
        assertThat(dueAfter(Duration.ofSeconds(16))).isTrue();
    }

    @Test
    void shouldNotCheckSoonerAfterATimeout() {
        // Given
        failure = NodeException.Kind.SILENT;
        watch.check(MINE, "pg1");

        // Then
        assertThat(dueAfter(Duration.ofSeconds(119))).isFalse();
        assertThat(dueAfter(Duration.ofSeconds(1))).isTrue();
    }

    @Test
    void shouldCheckEveryHalfMinuteWhileANodeIsStopped() {
        // Given
        failure = NodeException.Kind.REFUSED;
        watch.check(MINE, "pg1");

        // Then
        assertThat(dueAfter(Duration.ofSeconds(29))).isFalse();
        assertThat(dueAfter(Duration.ofSeconds(1))).isTrue();
    }

    private boolean dueAfter(Duration time) {
        nanos += time.toNanos();
        return watch.due();
    }

    private RecoveryContext context() {
        RecoveryContext alerting = fixture.alerting();
        return TestContexts.recovery(
                alerting.spec(),
                (address, login, timeout) -> {
                    throw new NodeException(failure, null, address + " does not work");
                },
                alerting.guard(),
                alerting.timing(),
                alerting.events(),
                alerting.clock());
    }
}
