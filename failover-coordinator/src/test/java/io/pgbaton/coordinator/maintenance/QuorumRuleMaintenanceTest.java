package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.NodeState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which rule change is started. No node responds, so the tests check only the pending rule,
 * which is recorded first.
 */
class QuorumRuleMaintenanceTest {

    private static final ClusterSpec FILE = ClusterFiles.orders("pg%d", "10.0.0.%d", "");

    private final MemoryStore store = new MemoryStore();
    private final long token =
            store.put(Key.decider("orders"), new Member("d1", "d1:8082", Instant.EPOCH)).revision();
    private final JournalStore journalStore =
            new JournalStore(
                    store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});

    @BeforeEach
    void aTopology() {
        journalStore.load();
        QuorumRule rule = rule("pg2", "pg3");
        journalStore.adopt(
                new Topology(Epoch.FIRST, "pg1", rule, null, 1, Instant.EPOCH, "adopted"));
    }

    @Test
    void shouldRecordThatAVoterIsDroppedAfterALongAbsence() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ZERO);

        // When
        look(keeping, Set.of(), "pg2");
        look(keeping, Set.of(), "pg2");

        // Then
        assertThat(topology().pending()).isEqualTo(rule("pg2"));
        assertThat(topology().rule()).isEqualTo(rule("pg2", "pg3"));
    }

    @Test
    void shouldNotDropAVoterThatIsBrieflyUnreachable() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ofDays(1));

        // When
        look(keeping, Set.of(), "pg2");
        look(keeping, Set.of(), "pg2");

        // Then
        assertThat(topology().pending()).isNull();
    }

    /** Only the primary knows whether a voter acknowledges commits; the vantages do not. */
    @Test
    void shouldNotDropAVoterThatOnlyTheVantagesCannotReach() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ZERO);

        // When
        look(keeping, Set.of(), "pg2", "pg3");
        look(keeping, Set.of(), "pg2", "pg3");

        // Then
        assertThat(topology().pending()).isNull();
    }

    /**
     * The monitor role may not read the walsenders' state, which does not mean that a voter is
     * gone.
     */
    @Test
    void shouldDropNoVoterWhileTheWalsendersAreUnreadable() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ZERO);
        NodeState.Sender hidden =
                new NodeState.Sender("pg2", NodeState.HIDDEN, NodeState.HIDDEN, null, 0);
        Evidence evidence = seen(List.of(hidden));

        // When
        keeping.advanceRuleChange(journalStore, topology(), evidence, Set.of());
        keeping.advanceRuleChange(journalStore, topology(), evidence, Set.of());

        // Then
        assertThat(topology().pending()).isNull();
    }

    @Test
    void shouldAddAStandbyThatFollowsThroughItsSlotAndIsStreaming() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ofDays(1));

        // When
        look(keeping, Set.of("pg4"), "pg2", "pg3", "pg4");

        // Then
        assertThat(topology().pending()).isEqualTo(rule("pg2", "pg3", "pg4"));
    }

    @Test
    void shouldNotAddAStandbyThatDoesNotUseItsSlotOrIsNotStreaming() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ofDays(1));

        // When
        look(keeping, Set.of(), "pg2", "pg3", "pg4");
        look(keeping, Set.of("pg4"), "pg2", "pg3");

        // Then
        assertThat(topology().pending()).isNull();
    }

    /**
     * The health-monitor reports the delay. A recovery could not wait until such a standby has
     * replayed all its WAL.
     */
    @Test
    void shouldNotAddADelayedStandby() {
        // Given
        QuorumRuleMaintenance keeping = keeping(Duration.ofDays(1));
        Map<String, Map<String, AgedObservation>> seen = new HashMap<>();
        seen.putAll(seen("pg2", "pg3", "pg4").byNode());
        seen.putAll(DeciderFixture.seen("pg4", DeciderFixture.delayed("pg4")).byNode());

        // When
        keeping.advanceRuleChange(journalStore, topology(), new Evidence(seen), Set.of("pg4"));

        // Then
        assertThat(topology().pending()).isNull();
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow();
    }

    private void look(QuorumRuleMaintenance keeping, Set<String> following, String... streamedTo) {
        keeping.advanceRuleChange(journalStore, topology(), seen(streamedTo), following);
    }

    private static QuorumRuleMaintenance keeping(Duration shrinkAfter) {
        List<ClusterSpec.Node> nodes = new ArrayList<>(FILE.nodes());
        nodes.add(new ClusterSpec.Node("pg4", "10.0.0.4", 5432, "default", 100, true));
        ClusterSpec spec =
                new ClusterSpec(
                        FILE.name(),
                        FILE.engine(),
                        nodes,
                        FILE.credentials(),
                        new ClusterSpec.Durability(1, shrinkAfter, ClusterSpec.WhenShort.BLOCK),
                        FILE.failover(),
                        FILE.fence(),
                        FILE.restart(),
                        FILE.rejoin(),
                        FILE.pools());
        return new QuorumRuleMaintenance(
                TestContexts.recovery(
                        spec,
                        (address, login, timeout) -> {
                            throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                        },
                        step -> {},
                        Timing.DEFAULT,
                        event -> {},
                        Clock.systemUTC()));
    }

    private static Evidence seen(String... streamedTo) {
        return seen(senders(streamedTo));
    }

    private static Evidence seen(List<NodeState.Sender> senders) {
        NodeState state =
                new NodeState(
                        false,
                        1,
                        "0/3000000",
                        null,
                        null,
                        false,
                        false,
                        "ANY 1 (\"pg2\", \"pg3\")",
                        null,
                        "7000",
                        170011,
                        List.of(),
                        null,
                        senders,
                        Map.of(),
                        null,
                        null,
                        null,
                        null,
                        null);
        return DeciderFixture.seen("pg1", state);
    }

    private static List<NodeState.Sender> senders(String... streamedTo) {
        return Stream.of(streamedTo)
                .map(node -> new NodeState.Sender(node, "streaming", "quorum", "0/3000000", 0))
                .toList();
    }

    private static QuorumRule rule(String... voters) {
        return new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of(voters)), 1);
    }
}
