package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.lab.fault.StoppedProcess;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Verifies the PostgreSQL behavior that I6 relies on: when a commit waits for a standby, and when
 * it does not.
 */
@Tag("each-version")
class AcknowledgementIT {

    private static final String ABSENT = StandbyNames.any(1, List.of("nobody")).value();

    @RegisterExtension private static final FactsLab facts = FactsLab.of(2);

    /**
     * T1: if synchronous_standby_names was empty and is set while the checkpointer is suspended, an
     * INSERT after promotion returns without any standby. Only the checkpointer sets the flag that
     * makes backends wait. From version 19 on, the promotion may wait for the checkpointer instead.
     */
    @Test
    void T1_shouldReturnWithoutAnyStandbyWhenNamesWereEmptyAndTheCheckpointerHasNotSeenThemSet() {
        // Given
        FactsNode candidate = facts.standby("pg2");
        assertThat(candidate.inFile(FactsLab.NAMES)).isEmpty();
        candidate.checkpoint();
        try (StoppedProcess checkpointer = candidate.stop("checkpointer")) {
            candidate.setAndLoad(FactsLab.NAMES, ABSENT);
            if (!candidate.promoteDespiteSuspendedProcess()) {
                assertThat(candidate.majorVersion()).isGreaterThanOrEqualTo(19);
                return;
            }

            // When
            Commit commit = candidate.commit();

            // Then
            assertThat(commit).isEqualTo(Commit.RETURNED);
            assertThat(candidate.ask("select count(*) from pg_stat_replication")).isEqualTo("0");
        }
    }

    /**
     * T1, the opposite case: if synchronous_standby_names was already set, a commit waits even
     * though the checkpointer was suspended during the promotion.
     */
    @Test
    void T1_shouldWaitForAStandbyWhenNamesWerePreset() {
        // Given
        FactsNode candidate = facts.standby("pg2");
        candidate.setAndLoad(FactsLab.NAMES, StandbyNames.UNSATISFIABLE.value());
        candidate.checkpoint();
        try (StoppedProcess checkpointer = candidate.stop("checkpointer")) {
            candidate.setAndLoad(FactsLab.NAMES, ABSENT);
            if (!candidate.promoteDespiteSuspendedProcess()) {
                checkpointer.close();
                await().atMost(FactsLab.TIMEOUT).until(() -> !candidate.inRecovery());
            }

            // When
            Commit commit = candidate.commit();

            // Then
            assertThat(commit).isEqualTo(Commit.WAITS_FOR_STANDBY);
        }
    }

    /**
     * T6: if synchronous_standby_names was already set and is changed while the checkpointer is
     * suspended, a commit still waits.
     */
    @Test
    void T6_shouldWaitForAStandbyWhenNamesAreChangedWhileTheCheckpointerIsStopped() {
        // Given
        FactsNode primary = facts.primary();
        primary.setAndLoad(FactsLab.NAMES, StandbyNames.UNSATISFIABLE.value());
        primary.checkpoint();
        try (StoppedProcess checkpointer = primary.stop("checkpointer")) {
            primary.setAndLoad(FactsLab.NAMES, ABSENT);

            // When
            Commit commit = primary.commit();

            // Then
            assertThat(commit).isEqualTo(Commit.WAITS_FOR_STANDBY);
        }
    }
}
