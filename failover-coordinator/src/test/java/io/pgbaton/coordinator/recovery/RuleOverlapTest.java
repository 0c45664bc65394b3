package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.maintenance.RuleChange;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests I2: every rule under which a commit may be acknowledged counts for a recovery. */
class RuleOverlapTest {

    private static final String NAMES = "alter system set synchronous_standby_names";

    private static final String CONFIRMED =
            "select not exists (select from pg_stat_replication where";

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final LivingPrimary r1 = new LivingPrimary(fixture.nodes);
    private final RecordingDialer dialer = new RecordingDialer(r1, fixture.store);
    private final RuleChange change =
            new RuleChange(
                    fixture.context(dialer)
                            .access(new Promise(Epoch.FIRST, fixture.journalStore.token())),
                    fixture.journalStore);

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void I2_shouldCountBothRulesFromBeforeTheNewOneIsAppliedUntilItIsConfirmed(int before, int n)
            throws NodeException {
        // Given
        Topology topology = standing(before);
        dialer.answer("r1", CONFIRMED, "t");

        // When
        boolean current = change.changeTo(topology, rule(n), "a test");

        // Then
        assertThat(current).isTrue();
        assertThat(dialer.seen())
                .filteredOn(s -> s.sql().startsWith(NAMES) || s.sql().contains("flush_lsn"))
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(s ->
                        assertThat(s.topology().rules()).containsExactly(rule(before), rule(n)));
        assertThat(fixture.journalStore.topology().orElseThrow().rules()).containsExactly(rule(n));
    }

    /**
     * V6: a walsender that has not loaded the new {@code synchronous_standby_names} releases
     * commits under the old value.
     */
    @Test
    void I2_shouldCountTheOldRuleAsLongAsAWalsenderHasNotFlushedTheMarker() throws NodeException {
        // Given
        Topology topology = standing(1);
        dialer.answer("r1", CONFIRMED, "f");

        // When
        boolean current = change.changeTo(topology, rule(2), "a test");

        // Then
        assertThat(current).isFalse();
        assertThat(fixture.journalStore.topology().orElseThrow().rules())
                .containsExactly(rule(1), rule(2));
    }

    @Test
    void I2_shouldCountTheOldRuleWhileANewConnectionSeesTheOldStandbyNames() throws NodeException {
        // Given
        Topology topology = standing(1);
        dialer.answer("r1", "current_setting('synchronous_standby_names') = ''", "f");
        dialer.instead(s ->
                s.is("r1", "current_setting('synchronous_standby_names') = 'ANY")
                                && s.login().applicationName().equals("pgbaton-look")
                        ? new Rows(List.of("value"), List.of(List.of("f")))
                        : null);
        dialer.answer("r1", CONFIRMED, "t");

        // When
        boolean current = change.changeTo(topology, rule(2), "a test");

        // Then
        assertThat(current).isFalse();
        assertThat(fixture.journalStore.topology().orElseThrow().rules())
                .containsExactly(rule(1), rule(2));
    }

    private Topology standing(int n) {
        Topology topology =
                new Topology(Epoch.FIRST, "r1", rule(n), null, 1, RecoveryFixture.NOW, "adopted");
        fixture.journalStore.write(topology);
        return topology;
    }

    private static QuorumRule rule(int n) {
        return new QuorumRule(Epoch.FIRST, "r1", new TreeSet<>(List.of("r2", "r3")), n);
    }
}
