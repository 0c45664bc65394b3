package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Regression test for a dead end that the exhaustive search found (docs/design/model.md, "What it
 * showed").
 */
class PastTheForkTest {

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    /** w is repointed to v, and the next decider revokes w just as it connects. */
    @Test
    void shouldCountAFollowerThatWasRevokedPastTheFork() {
        // Given
        Scenario scenario = Scenario.in(WorldSetup.of(3, 1));

        // When
        scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.SEALING);
        scenario.block("postmaster reads its files: w").until(w -> w.nodes[1].log.markedIn(2));
        scenario.deposed(RunningTask.State.STOPPED);
        scenario.block("repoint-w w: alter system set pgbaton.promised");
        scenario.begin(Task.What.RESUME, "").run();
        scenario.unblock().block("repoint-w").until(w -> w.nodes[2].log.markedIn(2));
        scenario.unblock().run();

        // Then
        RecoveryWithoutFaults.End end = scenario.healed();
        assertThat(end.serves()).as(scenario.description()).isTrue();
        assertThat(end.allFollow()).as(scenario.description()).isTrue();
    }
}
