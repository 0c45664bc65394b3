package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Consent;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.events.AlertOpened;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the detection of data loss in etcd. etcd has epoch 4, and the nodes may have promised later
 * epochs.
 */
class OutdatedEtcdHandlerTest {

    private final DeciderFixture fixture = new DeciderFixture("").healthy();
    private long nanos;
    private final OutdatedEtcdHandler outdatedEtcd =
            new OutdatedEtcdHandler(
                    fixture.context,
                    fixture.journalStore,
                    new Refusals(fixture.context, fixture.journalStore),
                    () -> nanos);

    @Test
    void shouldTrustEtcdAsLongAsNoNodeIsAheadOfIt() {
        // Given
        fixture.answers(
                "pg2",
                DeciderFixture.promised(
                        DeciderFixture.standby("pg2"), "4_" + fixture.journalStore.token()));

        // Then
        assertThat(outdatedEtcd.isOutdated(fixture.evidence())).isFalse();
    }

    @Test
    void shouldReportWhichNodeIsAheadOfEtcdAndTheRemedy() {
        // Given
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "5_3"));

        // When
        Optional<Outcome> tried = outdatedEtcd.refuseOrRecover(fixture.evidence());

        // Then
        assertThat(outdatedEtcd.isOutdated(fixture.evidence())).isTrue();
        assertThat(tried).isEmpty();
        Refusal refusal = fixture.store.get(Key.refusal("orders")).orElseThrow().value();
        assertThat(refusal.veto()).isEqualTo(Refusal.ETCD_BEHIND);
        assertThat(refusal.reason()).endsWith("pgbaton apply -f FILE --recover orders");
        assertThat(refusal.nodes())
                .containsEntry("pg2", "has a record of epoch 5; etcd's data ends at epoch 4");
    }

    @Test
    void shouldAlertIfEtcdStaysBehind() {
        // Given
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "5_3"));
        outdatedEtcd.refuseOrRecover(fixture.evidence());

        // When
        pass(Duration.ofSeconds(11));
        outdatedEtcd.refuseOrRecover(fixture.evidence());

        // Then
        assertThat(fixture.reported)
                .filteredOn(AlertOpened.class::isInstance)
                .singleElement()
                .extracting(event -> ((AlertOpened) event).alert())
                .isEqualTo(Refusal.ETCD_BEHIND);
    }

    /** An adoption is interrupted if its nodes respond too slowly or its decider dies. */
    @Test
    void shouldAllowAnInterruptedAdoptionToBeRepeated() {
        // Given
        JournalStore journalStore =
                new JournalStore(
                        new MemoryStore(),
                        "orders",
                        new LeaderGuard(Key.decider("orders"), 42),
                        step -> {});
        journalStore.load();
        OutdatedEtcdHandler outdatedEtcd =
                new OutdatedEtcdHandler(
                        fixture.context,
                        journalStore,
                        new Refusals(fixture.context, journalStore),
                        () -> nanos);

        // When
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "1_42"));
        boolean unfinished = outdatedEtcd.isOutdated(fixture.evidence());
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "1_43"));
        boolean ofAnotherStore = outdatedEtcd.isOutdated(fixture.evidence());

        // Then
        assertThat(unfinished).isFalse();
        assertThat(ofAnotherStore).isTrue();
    }

    /**
     * Restored keys may lack voters that were added since, which the nodes' promises do not reveal.
     */
    @Test
    void shouldNotTrustRestoredKeys() {
        // Given
        fixture.store.put(
                Key.putBack("orders"),
                new RestoredKeysFlag("ann", DeciderFixture.NOW, DeciderFixture.NOW));
        fixture.journalStore.load();

        // Then
        assertThat(outdatedEtcd.isOutdated(fixture.evidence())).isTrue();
    }

    @Test
    void shouldUseTheNodesStateOnceAnOperatorConsents() {
        // Given
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "5_3"));
        fixture.store.put(Key.consent("orders"), new Consent("ann", DeciderFixture.NOW));

        // When
        Optional<Outcome> tried = outdatedEtcd.refuseOrRecover(fixture.evidence());

        // Then
        assertThat(tried)
                .get()
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> {
                            assertThat(refused.veto()).isEqualTo(Veto.ETCD_BEHIND);
                            assertThat(refused.nodes()).containsOnlyKeys("pg1", "pg2", "pg3");
                        });
    }

    @Test
    void shouldIgnoreAnOldConsent() {
        // Given
        fixture.answers("pg2", DeciderFixture.promised(DeciderFixture.standby("pg2"), "5_3"));
        fixture.store.put(Key.consent("orders"), new Consent("ann", DeciderFixture.NOW));
        pass(Duration.ofHours(1));

        // When
        Optional<Outcome> tried = outdatedEtcd.refuseOrRecover(fixture.evidence());

        // Then
        assertThat(tried).isEmpty();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
        fixture.pass(time);
    }
}
