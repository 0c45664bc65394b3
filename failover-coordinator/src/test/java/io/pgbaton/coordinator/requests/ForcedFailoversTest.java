package io.pgbaton.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest.State;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.events.RecoveryRefused;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how the decider handles a request for a forced failover. pg1 is dead, pg2 is cut off from
 * it, and pg3 is missing.
 */
class ForcedFailoversTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final Topology topology = fixture.topology("pg1");
    private final ForcedFailovers ordered =
            new ForcedFailovers(
                    fixture.decider(
                            new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty)),
                    fixture.context,
                    fixture.journalStore);

    ForcedFailoversTest() {
        fixture.refuses("pg1");
        fixture.answers("pg2", DeciderFixture.cutOff());
    }

    @Test
    void shouldShowWhatItWouldDoAndChangeNothing() {
        // Given
        fixture.journalStore.requests().storeResult(look());

        // When
        Optional<Outcome> executed = serve(null);

        // Then
        assertThat(executed).isEmpty();
        assertThat(order().state()).isEqualTo(State.CHECKED);
        assertThat(found().to()).isEqualTo("pg2");
        assertThat(found().missing()).containsExactly("pg3");
        assertThat(fixture.journalStore.openJournal()).isEmpty();
    }

    @Test
    void shouldBeginAnEpochForTheRequest() {
        // Given
        fixture.journalStore
                .requests()
                .storeResult(look().confirm("2", List.of("pg3"), DeciderFixture.NOW));

        // When
        Optional<Outcome> executed = serve(null);

        // Then
        assertThat(executed).isPresent();
        Journal open = fixture.journalStore.openJournal().orElseThrow();
        assertThat(open.reason())
                .isEqualTo(
                        "forced by ann, accepting the loss of commits that exist only on pg3: it burns");
        assertThat(order().runsIn(open.epoch())).isTrue();
    }

    @Test
    void shouldRefuseAndReportWhatNoRequestCanOverride() {
        // Given
        fixture.answers("pg1", DeciderFixture.primary());
        fixture.journalStore
                .requests()
                .storeResult(look().confirm("2", List.of("pg3"), DeciderFixture.NOW));

        // When
        serve(null);

        // Then
        assertThat(order().state()).isEqualTo(State.REFUSED);
        assertThat(fixture.journalStore.openJournal()).isEmpty();
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        RecoveryRefused.class,
                        refused -> {
                            assertThat(refused.veto()).isEqualTo(Veto.FAILOVER_REFUSED.label());
                            assertThat(refused.reason()).contains("forced by ann", "it burns");
                            assertThat(refused.nodes()).containsKeys("primary", "down pg1");
                        });
    }

    @Test
    void shouldNotBeginARequestThatIsNoLongerAwaited() {
        // Given
        fixture.journalStore
                .requests()
                .storeResult(look().confirm("2", List.of("pg3"), DeciderFixture.NOW));
        fixture.pass(Duration.ofSeconds(61));

        // When
        serve(null);

        // Then
        assertThat(order().state()).isEqualTo(State.REFUSED);
    }

    /**
     * The old primary could keep committing with the missing voters, and there would be two
     * primaries.
     */
    @Test
    void shouldWithdrawARequestIfThePrimaryReturnsBeforeACandidateIsChosen() {
        // Given
        fixture.journalStore
                .requests()
                .storeResult(look().confirm("2", List.of("pg3"), DeciderFixture.NOW));
        serve(null);
        Journal open = fixture.journalStore.openJournal().orElseThrow();
        assertThat(ordered.affectsOpenJournal(open)).isTrue();

        // When
        serve(open);

        // Then
        assertThat(order().state()).isEqualTo(State.RUNNING);

        // When
        fixture.answers("pg1", DeciderFixture.primary());
        serve(open);

        // Then
        assertThat(order().state()).isEqualTo(State.WITHDRAWN);
        assertThat(order().answer()).contains("still responds");
        assertThat(ordered.affectsOpenJournal(open)).isFalse();
    }

    @Test
    void shouldStoreTheResultOfARequestThatAPreviousDeciderExecuted() {
        // Given
        FailoverReport report =
                new FailoverReport("pg1", "pg2", List.of(), List.of(), List.of(), 0L, 0L);
        fixture.journalStore
                .requests()
                .storeResult(
                        look().confirm("2", List.of(), DeciderFixture.NOW)
                                .running(topology.epoch(), report));

        // When
        Topology sealed = fixture.topology("pg2");
        ordered.handleRequest(sealed, fixture.judgement(sealed), fixture.evidence(), null);

        // Then
        assertThat(order().state()).isEqualTo(State.DONE);
    }

    private Optional<Outcome> serve(@Nullable Journal open) {
        return ordered.handleRequest(
                topology, fixture.judgement(topology), fixture.evidence(), open);
    }

    private static ForcedFailoverRequest look() {
        return ForcedFailoverRequest.dryRun(
                "1", "ann", "it burns", null, false, DeciderFixture.NOW);
    }

    private ForcedFailoverRequest order() {
        return fixture.journalStore.requests().failover().orElseThrow();
    }

    private FailoverReport found() {
        return Objects.requireNonNull(order().report());
    }
}
