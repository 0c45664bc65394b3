package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.NodeException;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Tests I6 for n = 0: {@code synchronous_standby_names} is empty only while a rule with n = 0 is
 * recorded in etcd.
 */
class EmptyNamesTest {

    private static final String NAMES = "alter system set synchronous_standby_names = ";
    private static final String EMPTY = NAMES + "''";
    private static final String NOBODYS = NAMES + "'" + StandbyNames.UNSATISFIABLE.value() + "'";

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RulePrimary primary = new RulePrimary(fixture);
    private final QuorumRule one = fixture.rule;
    private final QuorumRule none =
            new QuorumRule(one.epoch(), one.primary(), new TreeSet<>(one.voters()), 0);

    /**
     * A statement that sets {@code synchronous_standby_names}, and the rules that were in etcd when
     * it was sent.
     */
    private record Naming(String sql, List<QuorumRule> rules) {}

    private final List<Naming> namings = new CopyOnWriteArrayList<>();

    EmptyNamesTest() {
        primary.onNames =
                () -> namings.add(new Naming(primary.asked.getLast(), recorded().rules()));
    }

    @Test
    void I6_shouldClearStandbyNamesOnlyUnderARecordedRuleThatNeedsNoStandby() throws NodeException {
        // When
        boolean done = primary.change().changeTo(recorded(), none, "degraded");

        // Then
        assertThat(done).isTrue();
        assertThat(namings)
                .isNotEmpty()
                .allSatisfy(naming -> assertThat(naming.sql()).isEqualTo(EMPTY))
                .allSatisfy(naming -> assertThat(naming.rules()).contains(none));
        assertThat(recorded().rules()).containsExactly(none);
    }

    @Test
    void I6_shouldCountARuleWithoutStandbysUntilStandbyNamesAreVerified() throws NodeException {
        // Given
        degraded();

        // When
        boolean done = primary.change().changeTo(recorded(), one, "back");

        // Then
        assertThat(done).isTrue();
        assertThat(namings)
                .hasSize(2)
                .allSatisfy(naming -> assertThat(naming.rules()).containsExactly(none, one));
        assertThat(recorded().rules()).containsExactly(one);
    }

    /** T1: that the setting is loaded proves nothing until a commit has been observed waiting. */
    @Test
    void I6_shouldTrustStandbyNamesOnlyAfterACommitWasSeenWaiting() throws NodeException {
        // Given
        degraded();

        // When
        primary.change().changeTo(recorded(), one, "back");

        // Then
        List<String> sent = primary.asked;
        int armed = sent.indexOf(NAMES + "'" + literal(one) + "'");
        assertThat(sent.indexOf(NOBODYS)).isBetween(0, armed - 1);
        assertThat(sent.subList(sent.indexOf(NOBODYS), armed))
                .anyMatch(sql -> sql.contains("pg_reload_conf"))
                .anyMatch(sql -> sql.contains("pg_logical_emit_message"))
                .anyMatch(sql -> sql.contains("wait_event = 'SyncRep'"));
    }

    @Test
    void I6_shouldClearStandbyNamesAgainOnlyUnderTheRuleThatNeedsNoStandby() throws NodeException {
        // Given
        degraded();
        primary.waits = false;

        // When
        boolean done = primary.change().changeTo(recorded(), one, "back");

        // Then
        assertThat(done).isFalse();
        assertThat(namings).extracting(Naming::sql).containsExactly(NOBODYS, EMPTY);
        assertThat(namings).allSatisfy(naming -> assertThat(naming.rules()).contains(none));
        assertThat(recorded().rules()).contains(none);
    }

    /** The failover promotes the only remaining node, which may then commit without a standby. */
    @Test
    void I6_shouldClearACandidatesStandbyNamesOnlyOnceItsRuleIsJournaled() {
        // Given
        RecoveryFixture alone =
                new RecoveryFixture(
                        "  durability: { synchronousStandbys: 1, whenShort: degrade }\n");
        Topology adopted = alone.journalStore.topology().orElseThrow();
        alone.journalStore.write(adopted.withRule(rule(adopted, "r2"), "r3 is gone"));
        RecordingDialer dialer = new RecordingDialer(alone.nodes, alone.store);
        dialer.refuse("r3");

        // When
        Outcome outcome =
                new Recovery(alone.context(dialer), alone.journalStore).begin("r1", "dead: a test");

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(dialer.seen())
                .filteredOn(s -> s.sql().equals(EMPTY))
                .isNotEmpty()
                .allSatisfy(s -> {
                    assertThat(s.node()).isEqualTo("r2");
                    assertThat(s.phase()).isEqualTo(RecoveryPhase.PROMOTING);
                    assertThat(journaled(s).n()).isZero();
                });
        assertThat(alone.journalStore.topology().orElseThrow().rule().n()).isZero();
    }

    private static QuorumRule journaled(RecordingDialer.Statement statement) {
        Journal journal = Objects.requireNonNull(statement.journal());
        return Objects.requireNonNull(journal.candidate()).rule();
    }

    private static QuorumRule rule(Topology topology, String voter) {
        return new QuorumRule(
                topology.epoch(), topology.primary(), new TreeSet<>(List.of(voter)), 1);
    }

    private static String literal(QuorumRule rule) {
        return rule.standbyNames().value().replace("'", "''");
    }

    private void degraded() {
        fixture.journalStore.write(recorded().withRule(none, "degraded"));
        primary.names("");
    }

    private Topology recorded() {
        return Objects.requireNonNull(fixture.store.value(Key.topology("orders")));
    }
}
