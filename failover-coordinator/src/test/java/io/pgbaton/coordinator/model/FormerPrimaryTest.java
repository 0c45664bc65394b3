package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that an old primary that has followed a candidate is treated like any other voter
 * (docs/design/decisions/0045).
 */
class FormerPrimaryTest {

    private static final int HISTORIES = Integer.getInteger("model.former", 50);
    private static final int MOVES = 100;

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    /**
     * w is lost after v was chosen. p comes back as a standby of v and acknowledges its WAL, and v
     * is lost before the seal. Only p then has the commits that v acknowledged.
     */
    @Test
    void shouldTreatAnOldPrimaryThatFollowedALostCandidateAsAVoter() {
        // Given
        Scenario scenario = followed();

        // When
        scenario.event(Move.Event.KILLED, "v").unblock();

        // Then
        RecoveryWithoutFaults.End end = scenario.healed("v");
        String reported =
                scenario.description() + String.join("\n", end.steps()) + "\n" + end.world();
        assertThat(end.world().violation).as(reported).isNull();
        assertThat(end.serves()).as(reported).isTrue();
    }

    /**
     * Plays random events, including v's return, from the point at which p is revoked for the first
     * time.
     */
    @Test
    void shouldLoseNoCommitUnderRandomLaterEvents() {
        // Given
        Scenario scenario =
                followed().event(Move.Event.KILLED, "v").deposed(RunningTask.State.STOPPED);
        scenario.unblock().event(Move.Event.STARTS, "w").begin(Task.What.ABANDON, "");
        World start = scenario.until(w -> w.etcd.highestEpoch() == 4).world();
        assertThat(start.etcd.open().map(Journal::phase)).contains(RecoveryPhase.REVOKING);

        // When
        List<ModelHistory.End> ends =
                LongStream.rangeClosed(1, HISTORIES)
                        .mapToObj(seed -> ModelHistory.of(start, seed, MOVES))
                        .toList();

        // Then
        assertThat(ends)
                .allSatisfy(end -> {
                    assertThat(end.violation()).as(end.description()).isNull();
                    assertThat(end.serves()).as(end.description()).isTrue();
                });
    }

    /** Returns a scenario in which p follows v, and has the marker of the unsealed epoch 3. */
    private static Scenario followed() {
        Scenario scenario = Scenario.in(WorldSetup.of(3, 1).withEarlyFence());
        scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "");
        scenario.until(w -> !w.nodes[1].standby).event(Move.Event.KILLED, "w").run();
        scenario.begin(Task.What.ABANDON, "").run();
        scenario.event(Move.Event.PREPARED, "p").block("TOPOLOGY");
        scenario.begin(Task.What.RESUME, "").run();
        assertThat(scenario.world().nodes[0].log.markedIn(3)).as(scenario.description()).isTrue();
        return scenario;
    }
}
