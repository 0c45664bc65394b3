package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.recovery.RecordingDialer.Statement;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the order of the steps in a complete failover from the dead primary r1 to r2. */
class RecoveryOrderTest {

    private static final String NAMES = "alter system set synchronous_standby_names = ";
    private static final String FOLLOW = "alter system set primary_conninfo = 'host";
    private static final String PROMOTE = "pg_promote";

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);

    @Test
    void I5_shouldPromoteTheMostAdvancedStandbyRatherThanThePreferredOne() {
        // Given
        fixture.r3.received = "0/3000001";
        fixture.r3.replayed = "0/3000001";

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.r3.standby).isFalse();
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void I6_shouldArmTheCandidateAndVerifyTheReloadBeforePromotingIt() {
        // When
        failOver();

        // Then
        assertThat(dialer.sentTo("r2"))
                .containsSubsequence(
                        NAMES + "'ANY 1 (\"r3\")'",
                        "select pg_reload_conf()",
                        only("r2", "current_setting('synchronous_standby_names')"),
                        only("r2", PROMOTE));
    }

    @Test
    void I6_shouldNotPromoteACandidateThatDoesNotLoadItsStandbyNames() {
        // Given
        dialer.answer("r2", "current_setting('synchronous_standby_names')", "f");

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void I6_shouldAlwaysHaveStandbyNamesSetOnEveryNode() {
        // When
        failOver();

        // Then
        assertThat(dialer.seen())
                .noneMatch(s -> s.sql().startsWith("alter system reset synchronous_standby_names"))
                .noneMatch(s -> s.sql().startsWith(NAMES + "''"));
        assertThat(fixture.r3.files)
                .containsEntry("synchronous_standby_names", StandbyNames.UNSATISFIABLE.value());
    }

    /** That the marker's insert has returned does not prove that a standby has it. */
    @Test
    void I6_shouldNotSealIfNoStandbyReportsTheMarkerFlushed() {
        // Given
        dialer.instead(s ->
                s.is("r2", "flush_lsn >=")
                        ? new Rows(List.of("application_name"), List.of())
                        : null);

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(dialer.sentTo("r2")).anyMatch(sql -> sql.startsWith("insert"));
        assertThat(fixture.journalStore.topology().orElseThrow().epoch()).isEqualTo(Epoch.FIRST);
    }

    @Test
    void I10_shouldHaveJournaledThePhaseBeforeEachActionThatItNames() {
        // When
        failOver();

        // Then
        Set<RecoveryPhase> named = EnumSet.noneOf(RecoveryPhase.class);
        for (Statement statement : dialer.seen()) {
            if (statement.changes()) {
                RecoveryPhase needed = phaseOf(statement.sql());
                named.add(needed);
                assertThat(statement.phase())
                        .as(statement.sql())
                        .isGreaterThanOrEqualTo(needed)
                        .isLessThan(RecoveryPhase.DONE);
            }
        }
        assertThat(named)
                .containsExactlyInAnyOrder(
                        RecoveryPhase.REVOKING, RecoveryPhase.PROMOTING, RecoveryPhase.SEALING);
    }

    /** Returns the journal phase to which a statement's action belongs. */
    private static RecoveryPhase phaseOf(String sql) {
        if (sql.contains(PROMOTE)) {
            return RecoveryPhase.PROMOTING;
        }
        return sql.startsWith(FOLLOW) || sql.startsWith("insert")
                ? RecoveryPhase.SEALING
                : RecoveryPhase.REVOKING;
    }

    /**
     * The previous decider may have sent the promotion, so this epoch must not get another
     * candidate.
     */
    @Test
    void I10_shouldContinueWithTheJournaledCandidateEvenIfAnotherIsNowAhead() {
        // Given
        Journal begun =
                Epochs.begin(fixture.journalStore, "r1", "dead: a test", RecoveryFixture.NOW);
        QuorumRule rule = new QuorumRule(begun.epoch(), "r2", new TreeSet<>(List.of("r3")), 1);
        Fork fork = new Fork(1, Lsn.parse("0/3000000"), Lsn.parse("0/3000000"));
        Journal chosen =
                fixture.journalStore.write(
                        begun.withCandidate(new Journal.Candidate("r2", rule, fork), Map.of()));
        fixture.r3.received = "0/3000100";
        fixture.r3.replayed = "0/3000100";

        // When
        new Recovery(fixture.context(dialer), fixture.journalStore).resume(chosen);

        // Then
        assertThat(fixture.r2.standby).isFalse();
        assertThat(fixture.r3.standby).isTrue();
    }

    @Test
    void I11_shouldChangeANodeOnlyInASessionThatHasTheLockAndThenReadThePromise() {
        // When
        failOver();

        // Then
        List<Integer> changing =
                dialer.seen().stream()
                        .filter(Statement::changes)
                        .map(Statement::session)
                        .distinct()
                        .toList();
        assertThat(changing).hasSize(2);
        for (int session : changing) {
            List<Statement> all =
                    dialer.seen().stream().filter(s -> s.session() == session).toList();
            assertThat(all.getFirst().login().applicationName())
                    .isEqualTo(ControlSession.APPLICATION_NAME);
            assertThat(all.getFirst().login().database()).isEqualTo("postgres");
            String before =
                    all.stream()
                            .takeWhile(s -> !s.changes())
                            .map(Statement::sql)
                            .collect(Collectors.joining("\n"));
            assertThat(before)
                    .containsSubsequence(
                            "pg_terminate_backend",
                            "pg_try_advisory_lock(4242)",
                            "'pgbaton.promised'");
        }
    }

    /** A newer decider raised the promise between the first read of the promise and the lock. */
    @Test
    void I11_shouldSkipANodeWhosePromiseWasRaisedBeforeItWasLocked() {
        // Given
        dialer.instead(s -> {
            if (s.is("r3", "pg_try_advisory_lock")) {
                fixture.r3.files.put("pgbaton.promised", "2_999");
            }
            return null;
        });

        // When
        failOver();

        // Then
        assertThat(fixture.r3.altered).isEmpty();
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void I12_shouldRaiseThePromiseBeforeChangingAnythingElse() {
        // When
        failOver();

        // Then
        String promise = new Promise(Epoch.FIRST.next(), fixture.journalStore.token()).toString();
        for (FakeNodes.Node node : List.of(fixture.r2, fixture.r3)) {
            assertThat(node.altered.getFirst())
                    .isEqualTo("alter system set pgbaton.promised = '" + promise + "'");
            assertThat(node.files).containsEntry("pgbaton.promised", promise);
        }
    }

    @Test
    void I12_shouldSkipANodeWithAHigherPromise() {
        // Given
        fixture.r3.files.put("pgbaton.promised", "2_999");

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.r3.altered).isEmpty();
        assertThat(fixture.r3.files).containsEntry("pgbaton.promised", "2_999");
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void I13_shouldCreateSlotsOnlyOnTheCandidateAndStreamThroughThisEpochsSlots() {
        // When
        failOver();

        // Then
        assertThat(dialer.seen())
                .filteredOn(s -> s.sql().contains("pg_create_physical_replication_slot"))
                .singleElement()
                .satisfies(s -> assertThat(s.node()).isEqualTo("r2"))
                .satisfies(s -> assertThat(s.sql()).contains("'pgbaton_2_r3'"));
        assertThat(dialer.sentTo("r3"))
                .containsSubsequence(
                        "alter system set primary_slot_name = 'pgbaton_2_r3'", only("r3", FOLLOW));
    }

    /**
     * A node that was killed in mid-promotion accepts writes on the old timeline [T10], and is not
     * a valid primary.
     */
    @Test
    void I13_shouldRepointNoStandbyToANodeThatAcceptsWritesOnTheOldTimeline() {
        // Given
        dialer.instead(s ->
                s.is("r2", "as segment")
                        ? new Rows(
                                List.of("standby", "segment"),
                                List.of(List.of("f", "000000010000000000000003")))
                        : null);

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(dialer.sentTo("r2")).anyMatch(sql -> sql.contains(PROMOTE));
        assertThat(dialer.sentTo("r3")).noneMatch(sql -> sql.startsWith(FOLLOW));
    }

    @Test
    void I13_shouldRevokeAndThenRepointInOneSession() {
        // When
        failOver();

        // Then
        Statement sent =
                dialer.seen().stream().filter(s -> s.is("r3", FOLLOW)).findFirst().orElseThrow();
        assertThat(dialer.seen())
                .filteredOn(s -> s.is("r3", "select pg_wal_replay_pause()"))
                .isNotEmpty()
                .allMatch(s -> s.session() == sent.session());
    }

    /** Returns the only statement to a node that contains the given text. */
    private String only(String node, String part) {
        List<String> found =
                dialer.sentTo(node).stream().filter(sql -> sql.contains(part)).toList();
        assertThat(found).as(part).hasSize(1);
        return found.getFirst();
    }

    private Outcome failOver() {
        return new Recovery(fixture.context(dialer), fixture.journalStore)
                .begin("r1", "dead: a test");
    }
}
