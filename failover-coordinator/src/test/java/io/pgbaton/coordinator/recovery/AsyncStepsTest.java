package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.recovery.RecordingDialer.Statement;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverFixture;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Tests that steps which run in parallel (docs/design/decisions/0069) still finish before the steps
 * that depend on them, and do not start too early.
 */
class AsyncStepsTest {

    private static final String NO_UPSTREAM = "alter system set primary_conninfo = ''";
    private static final String FOLLOW = "alter system set primary_conninfo = 'host";
    private static final String SLOT = "alter system set primary_slot_name";
    private static final String RELOAD = "select pg_reload_conf()";
    private static final String PROMISE = "alter system set pgbaton.promised";

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);

    @Test
    void I13_shouldCreateTheSlotsBeforeThePromotionIsSent() {
        // When
        failOver();

        // Then
        List<Statement> seen = dialer.seen();
        assertThat(first(seen, s -> s.is("r2", "pg_create_physical_replication_slot")))
                .isBetween(0, first(seen, s -> s.is("r2", "pg_promote")));
    }

    /**
     * The slot name has no effect without an upstream server, which is set only after the timeline
     * switch was observed.
     */
    @Test
    void I13_shouldPrepareAStandbyThatHasNoUpstream() {
        // When
        failOver();

        // Then
        List<Statement> seen = dialer.seen();
        int slot = first(seen, s -> s.is("r3", SLOT));
        assertThat(slot)
                .isGreaterThan(first(seen, s -> s.is("r3", NO_UPSTREAM)))
                .isGreaterThan(first(seen, s -> s.is("r2", "pg_promote")))
                .isLessThan(first(seen, s -> s.is("r3", FOLLOW)));
        assertThat(seen)
                .filteredOn(s -> s.is("r3", FOLLOW))
                .singleElement()
                .satisfies(
                        s -> assertThat(s.phase()).isGreaterThanOrEqualTo(RecoveryPhase.SEALING));
    }

    /** Otherwise a standby could be repointed by a thread that outlives the recovery attempt. */
    @Test
    void shouldHaveRepointedAllStandbysWhenARunEndsWithoutAMarker() {
        // Given
        dialer.instead(s -> {
            if (s.is("r2", "insert into pgbaton.epoch")) {
                throw new NodeException(NodeException.Kind.BROKEN, null, "gone");
            }
            return null;
        });

        // When
        Outcome outcome = failOver();

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Open.class);
        assertThat(fixture.r3.files.get("primary_conninfo")).contains("r2.invalid");
        assertThat(fixture.journalStore.openJournal().map(Journal::phase))
                .contains(RecoveryPhase.SEALING);
    }

    @Test
    void I10_shouldTouchNoNodeOfASwitchoverBeforeItIsJournaled() {
        // Given
        SwitchoverFixture planned = new SwitchoverFixture();
        planned.poolsPause();

        // When
        planned.begin();

        // Then
        assertThat(planned.dialer.seen())
                .filteredOn(Statement::changes)
                .isNotEmpty()
                .allSatisfy(
                        s -> assertThat(s.phase()).isGreaterThanOrEqualTo(RecoveryPhase.PREPARING));
    }

    /**
     * V8: the candidate must receive everything that the old primary has flushed. The standbys keep
     * streaming until they reload, whatever their configuration files say.
     */
    @Test
    void shouldNotDisconnectAStandbyBeforeWritesHaveStopped() {
        // Given
        SwitchoverFixture planned = new SwitchoverFixture();
        planned.poolsPause();

        // When
        planned.begin();

        // Then
        List<Statement> seen = planned.dialer.seen();
        int flushed =
                first(
                        seen,
                        s -> s.is("r1", "select exists (select from pg_stat_get_wal_senders()"));
        assertThat(flushed).isNotNegative();
        for (String standby : List.of("r2", "r3")) {
            assertThat(first(seen, s -> s.is(standby, RELOAD))).isGreaterThan(flushed);
            assertThat(seen.stream().filter(s -> s.is(standby, PROMISE))).hasSize(1);
        }
    }

    /** Returns the index of the first matching statement, or -1 if there is none. */
    private static int first(List<Statement> seen, Predicate<Statement> wanted) {
        for (int i = 0; i < seen.size(); i++) {
            if (wanted.test(seen.get(i))) {
                return i;
            }
        }
        return -1;
    }

    private Outcome failOver() {
        return new Recovery(fixture.context(dialer), fixture.journalStore)
                .begin("r1", "dead: a test");
    }
}
