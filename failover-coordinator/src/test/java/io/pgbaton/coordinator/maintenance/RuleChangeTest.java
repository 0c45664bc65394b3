package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import io.pgbaton.coordinator.recovery.RulePrimary;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Tests the order of a rule change (I2): the new rule is recorded, applied and confirmed, and only
 * then becomes the current one.
 */
class RuleChangeTest {

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RulePrimary primary = new RulePrimary(fixture);
    private final RuleChange change = primary.change();

    private final QuorumRule both = fixture.rule;
    private final QuorumRule one = rule(1, "r2");

    @Test
    void shouldRecordTheNewRuleBeforeItIsApplied() throws NodeException {
        // Given
        List<Topology> whenApplied = new CopyOnWriteArrayList<>();
        primary.onNames = () -> whenApplied.add(topology());

        // When
        change.changeTo(topology(), one, "dropped r3");

        // Then
        assertThat(whenApplied)
                .singleElement()
                .satisfies(seen -> {
                    assertThat(seen.rule()).isEqualTo(both);
                    assertThat(seen.pending()).isEqualTo(one);
                });
    }

    @Test
    void shouldBecomeCurrentOnceItIsConfirmed() throws NodeException {
        // When
        boolean done = change.changeTo(topology(), one, "dropped r3");

        // Then
        assertThat(done).isTrue();
        assertThat(topology().rule()).isEqualTo(one);
        assertThat(topology().pending()).isNull();
        assertThat(topology().why()).isEqualTo("dropped r3");
        assertThat(primary.names()).isEqualTo("ANY 1 (\"r2\")");
    }

    /**
     * The marker is written after a new connection has seen the new setting, and the confirmation
     * follows the marker [V6].
     */
    @Test
    void shouldWriteTheMarkerOnceStandbyNamesAreLoadedAndConfirmAfterwards() throws NodeException {
        // When
        change.changeTo(topology(), one, "dropped r3");

        // Then
        assertThat(primary.asked.stream().map(RuleChangeTest::kind).filter(k -> !k.isEmpty()))
                .containsSubsequence("names", "reload", "seen", "walsenders", "marker", "proof");
    }

    @Test
    void shouldStayPendingWhileAWalsenderLagsAndTerminateThatWalsender() throws NodeException {
        // Given
        primary.confirmed = false;

        // When
        boolean done = change.changeTo(topology(), one, "dropped r3");

        // Then
        assertThat(done).isFalse();
        assertThat(topology().rule()).isEqualTo(both);
        assertThat(topology().pending()).isEqualTo(one);
        assertThat(primary.asked)
                .anySatisfy(sql ->
                        assertThat(sql)
                                .startsWith("select pg_terminate_backend(pid) from")
                                .contains("'r3'", "pid in ("));
    }

    @Test
    void shouldStayPendingIfThePrimaryIsUnreachable() {
        // Given
        RuleChange unreachable =
                primary.change((address, login, timeout) -> {
                    throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                });

        // When
        assertThatThrownBy(() -> unreachable.changeTo(topology(), one, "dropped r3"))
                .isInstanceOf(NodeException.class);

        // Then
        assertThat(topology().pending()).isEqualTo(one);
        assertThat(topology().rule()).isEqualTo(both);
    }

    /**
     * A walsender may release commits under the pending rule until the restored rule is confirmed.
     */
    @Test
    void shouldCountARolledBackRuleUntilTheRestoredOneIsConfirmed() throws NodeException {
        // Given
        fixture.journalStore.write(topology().withPending(one));
        List<Topology> whenApplied = new CopyOnWriteArrayList<>();
        primary.onNames = () -> whenApplied.add(topology());
        primary.confirmed = false;

        // When
        boolean lagging = change.changeTo(topology(), both, "taken back");
        QuorumRule meanwhile = topology().pending();
        primary.confirmed = true;
        boolean done = change.changeTo(topology(), both, "taken back");

        // Then
        assertThat(whenApplied).allMatch(seen -> one.equals(seen.pending()));
        assertThat(lagging).isFalse();
        assertThat(meanwhile).isEqualTo(one);
        assertThat(done).isTrue();
        assertThat(topology().pending()).isNull();
        assertThat(topology().rule()).isEqualTo(both);
        assertThat(primary.names()).isEqualTo(both.standbyNames().value());
    }

    @Test
    void shouldNotBeginAnotherWhileOneIsPending() {
        // Given
        fixture.journalStore.write(topology().withPending(one));

        // When
        assertThatThrownBy(() -> change.changeTo(topology(), rule(1, "r3"), "dropped r2"))
                .isInstanceOf(IllegalArgumentException.class);

        // Then
        assertThat(topology().pending()).isEqualTo(one);
        assertThat(primary.asked).isEmpty();
    }

    @Test
    void shouldOnlySetStandbyNamesIfTheyDifferFromTheRule() throws NodeException {
        // Given
        Topology before = topology();

        // When
        boolean done = change.changeTo(before, both, "names");

        // Then
        assertThat(done).isTrue();
        assertThat(topology()).isEqualTo(before);
        assertThat(primary.names()).isEqualTo(both.standbyNames().value());
    }

    @Test
    void shouldCreateSlotsForDeclaredNodesAndDropThoseOfOthers() throws NodeException {
        // When
        change.changeTo(topology(), one, "dropped r3");

        // Then
        assertThat(primary.asked)
                .anySatisfy(sql ->
                        assertThat(sql)
                                .contains("pg_drop_replication_slot", "not active")
                                .contains("not in ('pgbaton_1_r2', 'pgbaton_1_r3')"));
    }

    private Topology topology() {
        return fixture.journalStore.topology().orElseThrow();
    }

    private static QuorumRule rule(int n, String... voters) {
        return new QuorumRule(Epoch.FIRST, "r1", new TreeSet<>(List.of(voters)), n);
    }

    private static String kind(String sql) {
        if (sql.startsWith("alter system set synchronous_standby_names")) {
            return "names";
        }
        if (sql.contains("pg_reload_conf")) {
            return "reload";
        }
        if (sql.matches("select current_setting\\('synchronous_standby_names'\\) = '[^']*'")) {
            return "seen";
        }
        if (sql.contains("backend_type = 'walsender'")) {
            return "walsenders";
        }
        if (sql.startsWith("update pgbaton.epoch")) {
            return "marker";
        }
        return sql.startsWith("select not exists (select from pg_stat_replication") ? "proof" : "";
    }
}
