package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.recovery.RecordingDialer.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when a failover from r1 must stop, and the state that it must then leave behind. */
class RecoveryRefusalTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);

    @Test
    void I1_shouldSendNothingOnceTheLeaseHasNoMargin() {
        // Given
        AtomicBoolean late = new AtomicBoolean();
        beforeStatement(s -> s.sql().contains("create_physical"), () -> late.set(true));
        StepGuard guard =
                step -> {
                    if (late.get()) {
                        throw new StepGuard.LeadershipLost("no margin");
                    }
                };

        // When
        var failover = new Recovery(fixture.context(dialer, guard), fixture.journalStore);

        // Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class).isThrownBy(() -> begin(failover));
        assertThat(dialer.seen().getLast().sql()).contains("create_physical");
        assertThat(fixture.r2.standby && fixture.r3.standby).isTrue();
    }

    @Test
    void I1_shouldNotSealOnceAnotherDeciderHasTakenOver() {
        // Given
        beforeStatement(
                s -> s.sql().startsWith("insert"),
                () -> {
                    fixture.store.delete(Key.decider("orders"));
                    fixture.store.put(
                            Key.decider("orders"),
                            new Member("d2", "d2:8082", RecoveryFixture.NOW));
                });

        // When
        var failover = new Recovery(fixture.context(dialer), fixture.journalStore);

        // Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class).isThrownBy(() -> begin(failover));
        assertThat(fixture.store.value(Key.topology("orders")))
                .extracting(Topology::epoch)
                .isEqualTo(Epoch.FIRST);
    }

    @Test
    void I3_shouldPromoteNoStandbyWhileAVoterMayHaveAcknowledgedAlone() {
        // Given
        dialer.refuse("r3");

        // When
        Outcome outcome = failOver(dialer);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.r2.standby).isTrue();
    }

    /**
     * The steps of a revocation at which a voter can hang, each identified by a part of its
     * statement.
     */
    enum Hang {
        ANSWER("pgbaton.promised"),
        LOAD("current_setting('primary_conninfo') = ''"),
        PAUSE("as receivers"),
        DRAIN("as received");

        private final String asked;

        Hang(String asked) {
            this.asked = asked;
        }

        Rows answer() throws NodeException {
            return switch (this) {
                case ANSWER -> throw new NodeException(NodeException.Kind.SILENT, null, "silent");
                case LOAD -> new Rows(List.of("value"), List.of(List.of("f")));
                case PAUSE ->
                        new Rows(
                                List.of("standby", "pause", "receivers", "waits", "blocked"),
                                List.of(List.of("t", "pause requested", "0", "WALRead", "f")));
                case DRAIN ->
                        new Rows(
                                List.of("received", "replayed", "waits"),
                                List.of(List.of("0/4000000", "0/3000000", "WALRead")));
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void I9_shouldRefuseWhenAVoterDoesNotRespondInTime(Hang hang) {
        // Given
        dialer.instead(s -> s.is("r3", hang.asked) ? hang.answer() : null);

        // When
        Outcome outcome = failOver(dialer);

        // Then
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Open.class,
                        refused ->
                                assertThat(refused.nodes().get("r3"))
                                        .containsAnyOf("in time", "silent", "did not pause"));
        assertThat(fixture.r2.standby && fixture.r3.standby).isTrue();
    }

    /**
     * A false alarm coincides with a lost voter [H1]. The fenced primary must not be left behind.
     */
    @Test
    void I14_shouldReadoptAFencedPrimaryWhenTooFewStandbysCanBeRevoked() {
        // Given
        LivingPrimary r1 = new LivingPrimary(fixture.nodes);
        RecordingDialer all = new RecordingDialer(r1, fixture.store);
        AtomicBoolean fenced = new AtomicBoolean();
        all.instead(s -> {
            if (s.is("r3", Statement.CONNECT)) {
                await().until(() -> fenced.get() || r1.fenced());
                fenced.set(true);
                throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
            }
            return null;
        });

        // When
        Outcome outcome = failOver(all);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.journalStore.topology().orElseThrow().primary()).isEqualTo("r1");
        assertThat(r1.fenced() || r1.readOnly()).isFalse();
        assertThat(r1.node.files)
                .containsEntry("synchronous_standby_names", fixture.rule.standbyNames().value());
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void I14_shouldKeepTheJournalOpenWhenNeitherPromotionNorReadoptionIsPossible() {
        // Given
        dialer.refuse("r3");

        // When
        failOver(dialer);

        // Then
        assertThat(fixture.journalStore.openJournal())
                .map(Journal::phase)
                .contains(RecoveryPhase.REVOKING);
    }

    @Test
    void I14_shouldCompleteAnOpenJournalOnceTheLostVoterIsBack() {
        // Given
        AtomicBoolean back = new AtomicBoolean();
        dialer.instead(s -> {
            if (s.is("r3", Statement.CONNECT) && !back.get()) {
                throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
            }
            return null;
        });
        failOver(dialer);
        back.set(true);

        // When
        Outcome outcome =
                new Recovery(fixture.context(dialer), fixture.journalStore)
                        .resume(fixture.journalStore.openJournal().orElseThrow());

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
    }

    /** Runs an action when a matching statement is sent, before the node receives it. */
    private void beforeStatement(Predicate<Statement> when, Runnable action) {
        dialer.instead(s -> {
            if (when.test(s)) {
                action.run();
            }
            return null;
        });
    }

    private Outcome failOver(NodeDialer nodes) {
        return begin(new Recovery(fixture.context(nodes), fixture.journalStore));
    }

    private static Outcome begin(Recovery recovery) {
        return recovery.begin("r1", "dead: a test");
    }
}
