package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.maintenance.RuleChange;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Tests the change to n = 0, which is recorded before it is applied, and the change back, which
 * requires proof that commits wait [T1].
 */
class RuleWithoutVotersTest {

    private static final String NOBODY = "ANY 1 (\"pgbaton_none\")";

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RulePrimary primary = new RulePrimary(fixture);
    private final RuleChange change = primary.change();

    private final QuorumRule one = fixture.rule;
    private final QuorumRule none =
            new QuorumRule(one.epoch(), one.primary(), new TreeSet<>(one.voters()), 0);

    @Test
    void shouldRecordTheWeakerRuleBeforeApplyingIt() throws NodeException {
        // Given
        List<Topology> whenApplied = new CopyOnWriteArrayList<>();
        primary.onNames = () -> whenApplied.add(topology());

        // When
        boolean done = change.changeTo(topology(), none, "degraded");

        // Then
        assertThat(done).isTrue();
        assertThat(whenApplied).allMatch(seen -> none.equals(seen.pending()));
        assertThat(primary.names()).isEmpty();
        assertThat(topology().rule()).isEqualTo(none);
    }

    @Test
    void shouldProveThatCommitsWaitBeforeStandbyNamesAreTrustedAgain() throws NodeException {
        // Given
        without();
        List<String> names = new CopyOnWriteArrayList<>();
        primary.onNames = () -> names.add(primary.asked.getLast());

        // When
        boolean done = change.changeTo(topology(), one, "back");

        // Then
        assertThat(done).isTrue();
        assertThat(topology().rule()).isEqualTo(one);
        assertThat(primary.names()).isEqualTo(one.standbyNames().value());
        assertThat(names).hasSize(2);
        assertThat(names.getFirst()).contains("pgbaton_none");
        assertThat(primary.asked.stream().filter(sql -> sql.contains("emit_message"))).isNotEmpty();
    }

    /** The checkpointer has not yet set its flag, so commits still return without any standby. */
    @Test
    void shouldKeepTheRuleWithoutVotersIfNoCommitIsSeenWaiting() throws NodeException {
        // Given
        without();
        primary.waits = false;

        // When
        boolean done = change.changeTo(topology(), one, "back");

        // Then
        assertThat(done).isFalse();
        assertThat(topology().rule()).isEqualTo(none);
        assertThat(topology().pending()).isEqualTo(one);
        assertThat(primary.names()).isEmpty();
    }

    /** An operator has reset {@code synchronous_standby_names} manually. */
    @Test
    void shouldAlsoProveThatCommitsWaitIfStandbyNamesWereResetManually() throws NodeException {
        // Given
        primary.names("");
        List<String> names = new CopyOnWriteArrayList<>();
        primary.onNames = () -> names.add(primary.asked.getLast());

        // When
        change.changeTo(topology(), one, "names");

        // Then
        assertThat(names).hasSize(2);
        assertThat(names.getFirst()).contains("pgbaton_none");
        assertThat(primary.names()).isEqualTo(one.standbyNames().value()).isNotEqualTo(NOBODY);
    }

    private void without() {
        fixture.journalStore.write(topology().withRule(none, "degraded"));
        primary.names("");
    }

    private Topology topology() {
        return fixture.journalStore.topology().orElseThrow();
    }
}
