package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.RecoveryRefused;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests the refusal that is reported when pg1 refuses connections from all vantages, and one of its
 * two voters was lost earlier.
 */
class UnconfirmedDeathTest {

    private static final Duration LASTING = Duration.ofSeconds(1);

    private final DeciderFixture fixture = new DeciderFixture("").healthy();
    private final Topology topology = fixture.topology("pg1");
    private final AtomicLong nanos = new AtomicLong(-5);
    private final UnconfirmedDeath unconfirmedDeath =
            new UnconfirmedDeath(
                    fixture.context,
                    fixture.journalStore,
                    new Refusals(fixture.context, fixture.journalStore),
                    nanos::get);

    @Test
    void shouldExplainPerNodeWhyNoStandbyIsPromoted() {
        // Given
        dies();
        fixture.refuses("pg2");
        assertThat(judgement().verdict()).isInstanceOf(Verdict.Inconclusive.class);

        // When
        lasts(LASTING);

        // Then
        Refusal refusal = refusal().orElseThrow();
        assertThat(refusal.veto()).isEqualTo("too-few-reachable");
        assertThat(refusal.reason()).startsWith("pg1 is proven dead, but too few voters");
        assertThat(refusal.nodes()).isEqualTo(Map.of("pg2", "is unreachable"));
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        RecoveryRefused.class,
                        reported -> assertThat(reported.nodes()).containsOnlyKeys("pg2"));
        assertThat(fixture.journalStore.openJournal()).isEmpty();
        assertThat(fixture.journalStore.epochs()).hasSize(1);
    }

    @Test
    void shouldReportTheRefusalOnce() {
        // Given
        dies();
        fixture.refuses("pg2");

        // When
        lasts(LASTING);
        lasts(LASTING);

        // Then
        assertThat(fixture.reported).hasSize(1);
    }

    /** In every failover, the vantages briefly see the failure before the voters do. */
    @Test
    void shouldNotReportATransientCondition() {
        // Given
        dies();
        fixture.refuses("pg2");

        // When
        lasts(LASTING.minusMillis(1));
        fixture.healthy();
        lasts(LASTING);
        dies();
        fixture.refuses("pg2");
        lasts(LASTING.minusMillis(1));

        // Then
        assertThat(refusal()).isEmpty();
    }

    @Test
    void shouldNotReportIfAVoterIsStillConnectedToThePrimary() {
        // Given
        dies();
        fixture.refuses("pg2");
        fixture.answers("pg3", DeciderFixture.standby("pg3"));
        assertThat(judgement().verdict()).isInstanceOf(Verdict.UnreachableFrom.class);

        // When
        lasts(LASTING);

        // Then
        assertThat(refusal()).isEmpty();
    }

    @Test
    void shouldLeaveAFailedPrimaryToTheVetoes() {
        // Given
        dies();

        // When
        Judgement judgement = judgement();

        // Then
        assertThat(judgement.verdict()).isInstanceOf(Verdict.Dead.class);
        assertThat(judgement.deadButUnconfirmed()).isFalse();
    }

    /** Enough voters are reachable, but the monitor role lacks the grant to read their state. */
    @Test
    void shouldReportThatTheVotersStatusIsUnreadable() {
        // Given
        fixture.refuses("pg1");
        fixture.answers("pg2", DeciderFixture.hidden());
        fixture.answers("pg3", DeciderFixture.hidden());

        // When
        lasts(LASTING);

        // Then
        Refusal refusal = refusal().orElseThrow();
        assertThat(refusal.veto()).isEqualTo("monitor-blind");
        assertThat(refusal.reason()).contains("pg1", "lacks the privilege");
        assertThat(refusal.nodes()).containsOnlyKeys("pg2", "pg3");
        assertThat(fixture.reported)
                .hasAtLeastOneElementOfType(AlertOpened.class)
                .hasAtLeastOneElementOfType(RecoveryRefused.class);
        assertThat(fixture.journalStore.openJournal()).isEmpty();
    }

    /** Simulates that pg1 is down and its voters are cut off from it. */
    private void dies() {
        fixture.refuses("pg1");
        fixture.answers("pg2", DeciderFixture.cutOff());
        fixture.answers("pg3", DeciderFixture.cutOff());
    }

    private Judgement judgement() {
        return fixture.judgement(topology);
    }

    /** Runs the check twice, with the given time in between. */
    private void lasts(Duration time) {
        look();
        nanos.addAndGet(time.toNanos());
        look();
    }

    private void look() {
        unconfirmedDeath.reportIfPersistent(topology, judgement(), fixture.evidence());
    }

    private Optional<Refusal> refusal() {
        return fixture.journalStore.notices().refusal();
    }
}
