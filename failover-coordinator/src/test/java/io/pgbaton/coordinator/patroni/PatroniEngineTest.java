package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.RecoveryCompleted;
import io.pgbaton.operations.eventtext.EventSummary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the decider of a Patroni cluster after Patroni has moved the leader from pg1 to pg2, while
 * clients are waiting.
 */
class PatroniEngineTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private boolean letsIn;
    private long nanos;
    private final PatroniEngine engine = engine();

    @AfterEach
    void end() {
        engine.close();
    }

    @Test
    void shouldReportWhyClientsWaitUntilTheLeaderIsVerified() {
        // Given
        fixture.patroni("members/pg2", DeciderFixture.member("10.0.0.2"));
        fixture.patroni("members/pg3", DeciderFixture.member("10.0.0.3"));
        fixture.patroni("leader", "pg2");
        Journal open =
                Epochs.begin(fixture.journalStore, "pg1", "dead: a test", DeciderFixture.NOW);

        // When
        engine.runRound(fixture.topology("pg1"), open);
        nanos += UnprovenLeaderAlert.TIMEOUT.toNanos();
        engine.runRound(fixture.topology("pg1"), open);

        // Then
        await().untilAsserted(() ->
                assertThat(fixture.reported)
                        .filteredOn(AlertOpened.class::isInstance)
                        .singleElement()
                        .extracting(event -> ((AlertOpened) event).text())
                        .asString()
                        .contains("pg2 is Patroni's leader, but rejects the login of m: no entry"));

        // When
        letsIn = true;
        engine.runRound(fixture.topology("pg1"), open);

        // Then
        assertThat(fixture.journalStore.topology()).map(Topology::primary).contains("pg2");
        await().untilAsserted(() ->
                assertThat(fixture.reported).hasAtLeastOneElementOfType(AlertResolved.class));
    }

    @Test
    void shouldReportHowLongTheWholeFailoverTook() {
        // Given
        fixture.patroni("members/pg2", DeciderFixture.member("10.0.0.2"));
        fixture.patroni("members/pg3", DeciderFixture.member("10.0.0.3"));
        fixture.patroni("leader", "pg2");
        Journal open =
                Epochs.begin(fixture.journalStore, "pg1", "dead: a test", DeciderFixture.NOW);
        letsIn = true;

        // When
        fixture.pass(Duration.ofHours(1));
        await().until(() -> {
            engine.runRound(fixture.topology("pg1"), open);
            return fixture.journalStore.openJournal().isEmpty();
        });

        // Then
        assertThat(fixture.reported)
                .filteredOn(RecoveryCompleted.class::isInstance)
                .singleElement()
                .extracting(event -> EventSummary.of(event).orElseThrow())
                .isEqualTo("pg2 is the primary, 3600000 ms after the failover started.");
    }

    /** A paused Patroni never elects a new leader, so waiting before the alert would not help. */
    @Test
    void shouldReportTheRemedyImmediatelyIfThePrimaryDiesWhilePatroniIsPaused() {
        // Given
        fixture.patroni("members/pg2", DeciderFixture.member("10.0.0.2"));
        fixture.patroni("config", "{\"pause\":true}");

        // When
        engine.runRound(
                fixture.topology("pg1"),
                Epochs.begin(fixture.journalStore, "pg1", "dead: a test", DeciderFixture.NOW));

        // Then
        await().untilAsserted(() ->
                assertThat(fixture.reported)
                        .filteredOn(AlertOpened.class::isInstance)
                        .singleElement()
                        .extracting(event -> ((AlertOpened) event).text())
                        .asString()
                        .endsWith("patronictl resume orders"));
    }

    private PatroniEngine engine() {
        RecoveryContext context = fixture.patroni();
        DeciderContext decider =
                TestContexts.decider(
                        "orders",
                        fixture.store,
                        Optional::empty,
                        new EvidenceFeed(),
                        new PoolFeed(),
                        new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty),
                        (address, login, timeout) -> dial(),
                        context.timing(),
                        context.events(),
                        context.clock(),
                        host -> {});
        return new PatroniEngine(
                decider,
                context,
                fixture.journalStore,
                fixture.store.lease(Duration.ofHours(1)),
                () -> nanos);
    }

    private Session dial() throws NodeException {
        if (!letsIn) {
            throw new NodeException(NodeException.Kind.REJECTED, "28000", "no entry for host");
        }
        return new Writing();
    }

    private static final class Writing extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) {
            return new Rows(List.of("case"), List.of(List.of("000000030000000000000003")));
        }
    }
}
