package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.ReplayBacklog;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SilentWalsendersTest {

    private static final Map<String, ReplayBacklog> LAGGING =
            Map.of("pg2", new ReplayBacklog(60 << 20, null));

    private final DeciderFixture fixture = new DeciderFixture("").healthy();
    private long nanos;
    private final SilentWalsenders walsenders = new SilentWalsenders(() -> nanos);

    @Test
    void shouldFindAWalsenderOnlyOnceItsStandbyHasConfirmedNothingForLong() {
        assertThat(findLater("0/100", 8, Map.of())).isEmpty();
        assertThat(findLater("0/200", 8, Map.of())).isEmpty();
        assertThat(findLater("0/200", 8, Map.of())).containsExactly("pg2");
    }

    @Test
    void shouldKeepTheWalsenderOfAnIdlePrimary() {
        assertThat(findLater("0/100", 0, Map.of())).isEmpty();
        assertThat(findLater("0/100", 0, Map.of())).isEmpty();
    }

    @Test
    void shouldKeepTheWalsenderOfALaggingStandbyUntilItsReceiverHasEnded() {
        // Given
        findLater("0/100", 8, LAGGING);
        assertThat(findLater("0/100", 8, LAGGING)).isEmpty();

        // When
        fixture.answers("pg2", DeciderFixture.cutOff());

        // Then
        assertThat(findLater("0/100", 8, LAGGING)).containsExactly("pg2");
    }

    @Test
    void shouldNotCountTheTimeInWhichThePrimaryDidNotRespond() {
        // Given
        findLater("0/100", 8, Map.of());

        // When
        fixture.refuses("pg1");
        walsenders.find(fixture.context.spec(), "pg1", fixture.evidence());

        // Then
        assertThat(findLater("0/100", 8, Map.of())).isEmpty();
    }

    private List<String> findLater(
            String flushed, long unconfirmed, Map<String, ReplayBacklog> backlogs) {
        nanos += SilentWalsenders.SILENCE_THRESHOLD.toNanos();
        fixture.answers(
                "pg1",
                DeciderFixture.primary(
                        List.of(
                                new NodeState.Sender(
                                        "pg2", "streaming", "quorum", flushed, unconfirmed))));
        return walsenders
                .find(fixture.context.spec(), "pg1", fixture.evidence().withBacklogs(backlogs))
                .stream()
                .map(NodeState.Sender::name)
                .toList();
    }
}
