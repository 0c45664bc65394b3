package io.pgbaton.cluster.domain.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MajorUpgradeTest {

    private final MajorUpgrade upgrade =
            MajorUpgrade.request("id", "ann", Instant.EPOCH, 17, 18, "", "pg2-18", "pg1")
                    .withState(State.BUILDING, "pg2-18 copies pg2");

    @Test
    void shouldReportTheActiveSideAndTheNextStep() {
        // Given
        MajorUpgrade moved = upgrade.withSidesSwitched("", Lsn.ZERO, "moved by ann");

        // Then
        assertThat(upgrade.describe())
                .isEqualTo(
                        "PostgreSQL 17 is active, and the servers for 18 are being created; pg2-18 copies pg2");
        assertThat(upgrade.withState(State.FOLLOWING, null).describe())
                .endsWith("switchover to activate the new version");
        assertThat(upgrade.withState(State.ASKED, null).describe())
                .isEqualTo("a switch to PostgreSQL 18 has been requested");
        assertThat(moved.describe())
                .isEqualTo(
                        "PostgreSQL 18 is active, and 17 is being set up to replicate from it; moved by ann");
        assertThat(moved.withState(State.FOLLOWING, null).describe())
                .contains("switchback to return to the old version");
        assertThat(moved.withState(State.LOST, "finish").describe())
                .isEqualTo(
                        "PostgreSQL 18 is active, and the other version can no longer take over; finish");
        assertThat(moved.withState(State.OVER, null).describe())
                .isEqualTo("PostgreSQL 18 is active; the upgrade has ended");
    }

    @Test
    void shouldPinThePrimaryWhileTheOtherSideReplicatesFromIt() {
        // Given
        MajorUpgrade moved = upgrade.withSidesSwitched("", Lsn.ZERO, "moved");

        // Then
        assertThat(upgrade.switchoverBlocker())
                .hasValueSatisfying(why -> assertThat(why).endsWith("cancel"));
        assertThat(moved.switchoverBlocker())
                .hasValueSatisfying(why -> assertThat(why).endsWith("finish"));
        assertThat(upgrade.withState(State.LOST, null).switchoverBlocker()).isEmpty();
    }

    @Test
    void shouldStartOverIfThePrimaryIsLostBeforeTheFirstSwitchAndLoseTheSwitchbackAfter() {
        // Given
        MajorUpgrade moved = upgrade.withSidesSwitched("", Lsn.ZERO, "moved");

        // Then
        assertThat(upgrade.withInactiveSideLost("pg1 is dead").state()).isEqualTo(State.REMOVING);
        assertThat(upgrade.withInactiveSideLost("pg1 is dead").hasEnded()).isFalse();
        assertThat(moved.withInactiveSideLost("pg1 is dead").state()).isEqualTo(State.LOST);
    }

    @Test
    void shouldReportWhoAcceptedWhichDifferences() {
        // When
        MajorUpgrade wanted = upgrade.withSwitchRequested("bob", List.of("index a", "index b"));

        // Then
        assertThat(upgrade.requesterDescription()).isEqualTo("ann");
        assertThat(wanted.state()).isEqualTo(State.ASKED);
        assertThat(wanted.switchReason())
                .isEqualTo("requested by bob, who accepted these differences: index a, index b");
    }
}
