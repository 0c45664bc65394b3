package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.MajorUpgrade.State;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MajorUpgradeTest {

    private final MajorUpgrade order =
            MajorUpgrade.begun("id", "ann", Instant.EPOCH, 17, 18, "", "pg2-18", "pg1")
                    .in(State.BUILDING, "pg2-18 copies pg2");

    @Test
    void shouldReportTheActiveSideAndTheNextStep() {
        // Given
        MajorUpgrade moved = order.exchanged("", Lsn.ZERO, "moved by ann");

        // Then
        assertThat(order.told())
                .isEqualTo(
                        "PostgreSQL 17 is active, and the servers for 18 are being created; pg2-18 copies pg2");
        assertThat(order.in(State.FOLLOWING, null).told())
                .endsWith("switchover to activate the new version");
        assertThat(order.in(State.ASKED, null).told())
                .isEqualTo("a switch to PostgreSQL 18 has been requested");
        assertThat(moved.told())
                .isEqualTo(
                        "PostgreSQL 18 is active, and 17 is being set up to replicate from it; moved by ann");
        assertThat(moved.in(State.FOLLOWING, null).told())
                .contains("switchback to return to the old version");
        assertThat(moved.in(State.LOST, "finish").told())
                .isEqualTo(
                        "PostgreSQL 18 is active, and the other version can no longer take over; finish");
        assertThat(moved.in(State.OVER, null).told())
                .isEqualTo("PostgreSQL 18 is active; the upgrade has ended");
    }

    @Test
    void shouldPinThePrimaryWhileTheOtherSideReplicatesFromIt() {
        // Given
        MajorUpgrade moved = order.exchanged("", Lsn.ZERO, "moved");

        // Then
        assertThat(order.binds()).hasValueSatisfying(why -> assertThat(why).endsWith("cancel"));
        assertThat(moved.binds()).hasValueSatisfying(why -> assertThat(why).endsWith("finish"));
        assertThat(order.in(State.LOST, null).binds()).isEmpty();
    }

    @Test
    void shouldStartOverIfThePrimaryIsLostBeforeTheFirstSwitchAndLoseTheSwitchbackAfter() {
        // Given
        MajorUpgrade moved = order.exchanged("", Lsn.ZERO, "moved");

        // Then
        assertThat(order.left("pg1 is dead").state()).isEqualTo(State.REMOVING);
        assertThat(order.left("pg1 is dead").over()).isFalse();
        assertThat(moved.left("pg1 is dead").state()).isEqualTo(State.LOST);
    }

    @Test
    void shouldReportWhoAcceptedWhichDifferences() {
        // When
        MajorUpgrade wanted = order.ordered("bob", List.of("index a", "index b"));

        // Then
        assertThat(order.orderer()).isEqualTo("ann");
        assertThat(wanted.state()).isEqualTo(State.ASKED);
        assertThat(wanted.wish())
                .isEqualTo("requested by bob, who accepted these differences: index a, index b");
    }
}
