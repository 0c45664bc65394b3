package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.adapter.SeenCluster;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.FakeNodes;
import io.pgbaton.coordinator.recovery.RecordingDialer;
import io.pgbaton.coordinator.recovery.RecordingDialer.Statement;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the priorities of a decider: what it does first, and what it leaves undone. r1 is the
 * primary of epoch 1 and refuses all connections. r2 to r4 are its standbys.
 */
class StreamingEngineTest {

    private static final List<String> STANDBYS = List.of("r2", "r3", "r4");
    private static final Epoch TWO = new Epoch(2);

    private final SeenCluster cluster = new SeenCluster();
    private final RecoveryFixture fixture = new RecoveryFixture();
    private final JournalStore journalStore = fixture.journalStore;
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);
    private final RecoveryContext context = ofFour(fixture.context(dialer));
    private final Instant now = context.clock().instant();
    private final StreamingEngine engine = engine(cluster, context, journalStore, fixture.store);

    StreamingEngineTest() {
        fixture.nodes.add("r4");
    }

    @AfterEach
    void end() {
        engine.close();
    }

    /** The decider only runs its readiness check on each node. */
    @Test
    void shouldLeaveAHealthyClusterAlone() {
        // Given
        Topology topology = waitingFor(1);
        cluster.answers("r1", primary(topology.rule()));
        STANDBYS.forEach(node -> cluster.answers(node, streaming(node)));
        STANDBYS.forEach(dialer::refuse);

        // When
        engine.runRound(topology, null);

        // Then
        assertThat(engine.wasHealthy()).isTrue();
        assertThat(journalStore.openJournal()).isEmpty();
        await().until(() -> dialer.seen().size() >= 4);
        assertThat(dialer.seen()).noneMatch(StreamingEngineTest::mayChange);
    }

    @Test
    void shouldAdoptAClusterWithoutATopology() {
        // Given
        FakeNodes nodes = new FakeNodes();
        nodes.add("pg1").standby = false;
        nodes.add("pg2");
        nodes.add("pg3");
        FakeDecider decider = new FakeDecider(nodes);

        // When
        adopt(decider);

        // Then
        Topology topology = decider.journalStore.topology().orElseThrow();
        assertThat(topology.epoch()).isEqualTo(Epoch.FIRST);
        assertThat(topology.primary()).isEqualTo("pg1");
        assertThat(decider.journalStore.openJournal()).isEmpty();
    }

    @Test
    void shouldChangeNothingOfAClusterThatCannotBeAdopted() {
        // Given
        FakeNodes nodes = new FakeNodes();
        FakeNodes.Node pg1 = nodes.add("pg1");
        FakeNodes.Node pg2 = nodes.add("pg2");
        pg1.standby = false;
        FakeDecider decider = new FakeDecider(nodes);

        // When
        adopt(decider);

        // Then
        assertThat(decider.journalStore.topology()).isEmpty();
        assertThat(refusal(decider.journalStore).veto()).isEqualTo(Veto.NOT_ADOPTABLE.label());
        assertThat(refusal(decider.journalStore).nodes()).containsOnlyKeys("pg3");
        assertThat(pg1.altered).isEmpty();
        assertThat(pg2.altered).isEmpty();
    }

    @Test
    void shouldRecoverIfThePrimaryIsDeclaredFailedAndItsVotersAreReachable() {
        // Given
        Topology topology = waitingFor(1);
        primaryDies();

        // When
        engine.runRound(topology, null);

        // Then
        assertSealed(2, "r2");
    }

    /**
     * With n = 3, one voter that is cut off is enough to declare the primary failed, but a recovery
     * needs a majority.
     */
    @Test
    void shouldChangeNothingIfTooFewVotersAreReachable() {
        // Given
        Topology topology = waitingFor(3);
        primaryDies("r3", "r4");

        // When
        engine.runRound(topology, null);

        // Then
        assertThat(refusal(journalStore).veto()).isEqualTo(Refusal.TOO_FEW_REACHABLE);
        assertThat(refusal(journalStore).nodes()).containsOnlyKeys("r3", "r4");
        assertUntouched();
        assertThat(journalStore.openJournal()).isEmpty();
    }

    @Test
    void shouldPromoteNoNodeAndFenceTheStrayIfTwoNodesAcceptWrites() {
        // Given
        Topology topology = waitingFor(1);
        cluster.answers("r1", primary(topology.rule()));
        cluster.answers("r3", primary(topology.rule()));
        fixture.r3.standby = false;

        // When
        engine.runRound(topology, null);

        // Then
        await().until(() -> isFenced("r3"));
        assertSealed(1, "r1");
        assertThat(
                        dialer.seen().stream()
                                .takeWhile(
                                        s -> !s.is("r3", "default_transaction_read_only = 'on'")))
                .as("the statements before a pool's client can see the read-only setting")
                .anyMatch(s -> s.is("r3", "terminate_clients"));
    }

    @Test
    void shouldContinueAnOpenJournalBeforeAnythingElse() {
        // Given
        waitingFor(1);
        primaryDies();
        journalStore
                .requests()
                .storeResult(SwitchoverRequest.request("1", "ann", "r3", null, false, now));

        // When
        engine.runRound(journalStore.topology().orElseThrow(), begun());

        // Then
        assertSealed(2, "r2");
        assertThat(epochs()).containsExactly(Epoch.FIRST, TWO);
        assertThat(journalStore.requests().switchover())
                .map(SwitchoverRequest::state)
                .contains(SwitchoverRequest.State.REFUSED);
    }

    /** r2 and r3 have no upstream server, and are not repointed until there is a primary. */
    @Test
    void shouldBeginNothingElseWhileAJournalStaysOpen() {
        // Given
        waitingFor(1);
        primaryDies("r4");

        // When
        engine.runRound(journalStore.topology().orElseThrow(), begun());

        // Then
        assertThat(journalStore.openJournal()).map(Journal::phase).contains(RecoveryPhase.REVOKING);
        assertThat(epochs()).containsExactly(Epoch.FIRST, TWO);
        assertThat(dialer.seen()).noneMatch(s -> s.sql().contains("primary_conninfo = 'host"));
    }

    @Test
    void shouldAbandonAnUnreachableCandidateIfTheOtherNodesSuffice() {
        // Given
        waitingFor(2);
        primaryDies("r2");

        // When
        engine.runRound(journalStore.topology().orElseThrow(), r2Chosen());

        // Then
        assertSealed(3, "r3");
        assertThat(journalStore.epochs())
                .extracting(EpochRecord::outcome)
                .containsExactly(
                        EpochRecord.Outcome.SEALED,
                        EpochRecord.Outcome.ABANDONED,
                        EpochRecord.Outcome.SEALED);
    }

    @Test
    void shouldWaitForAnUnreachableCandidateIfTheOtherNodesAreTooFew() {
        // Given
        waitingFor(2);
        primaryDies("r2", "r4");

        // When
        engine.runRound(journalStore.topology().orElseThrow(), r2Chosen());

        // Then
        assertThat(journalStore.openJournal())
                .map(Journal::phase)
                .contains(RecoveryPhase.PROMOTING);
        assertThat(epochs()).containsExactly(Epoch.FIRST, TWO);
        assertThat(refusal(journalStore).veto()).isEqualTo(Veto.CANDIDATE_LOST.label());
        assertThat(dialer.seen()).noneMatch(Statement::changes);
    }

    /**
     * Even a forced failover is refused, because it would be based on quorum rules that may be out
     * of date.
     */
    @Test
    void shouldBeginNothingOnceEtcdHasLostData() {
        // Given
        Topology topology = waitingFor(1);
        primaryDies();
        promisedElsewhere("r3");
        journalStore.requests().storeResult(order());

        // When
        engine.runRound(topology, null);

        // Then
        assertThat(refusal(journalStore).veto()).isEqualTo(Refusal.ETCD_BEHIND);
        assertThat(journalStore.requests().failover())
                .map(ForcedFailoverRequest::state)
                .contains(ForcedFailoverRequest.State.REFUSED);
        assertUntouched();
        assertThat(journalStore.openJournal()).isEmpty();
    }

    @Test
    void shouldNotContinueAnOpenJournalOnceEtcdHasLostData() {
        // Given
        waitingFor(1);
        primaryDies();
        promisedElsewhere("r3");

        // When
        engine.runRound(journalStore.topology().orElseThrow(), begun());

        // Then
        assertThat(refusal(journalStore).veto()).isEqualTo(Refusal.ETCD_BEHIND);
        assertUntouched();
        assertThat(journalStore.openJournal()).map(Journal::phase).contains(RecoveryPhase.REVOKING);
    }

    /** The hold is pgbaton's own. An operator's hold would block a forced failover too. */
    @Test
    void shouldFailOverAHeldClusterOnlyOnRequest() {
        // Given
        Topology topology = waitingFor(1);
        primaryDies();
        Hold hold = new Hold(Hold.Kind.AFTER_FAILOVER, "pgbaton", "failed over", now, null);
        journalStore.requests().hold(hold);

        // When
        engine.runRound(topology, null);

        // Then
        assertThat(refusal(journalStore).veto()).isEqualTo(Veto.ON_HOLD.label());
        assertUntouched();
        assertThat(journalStore.openJournal()).isEmpty();

        // When
        journalStore.requests().storeResult(order());
        engine.runRound(topology, null);

        // Then
        assertSealed(2, "r2");
    }

    private static void adopt(FakeDecider decider) {
        StreamingEngine engine =
                engine(new SeenCluster(), decider.context, decider.journalStore, decider.store);
        engine.adopt();
        engine.close();
    }

    private static StreamingEngine engine(
            SeenCluster cluster,
            RecoveryContext context,
            JournalStore journalStore,
            MemoryStore store) {
        FleetBudget fleet =
                new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, () -> store.get(Key.fleet()));
        DeciderContext decider =
                TestContexts.decider(
                        "orders",
                        store,
                        Optional::empty,
                        cluster.feed,
                        new PoolFeed(),
                        fleet,
                        context.dialer(),
                        context.timing(),
                        context.events(),
                        context.clock(),
                        host -> {});
        return new StreamingEngine(
                decider, context, journalStore, store.lease(Duration.ofHours(1)));
    }

    private static RecoveryContext ofFour(RecoveryContext three) {
        return TestContexts.recovery(
                ClusterFiles.orders(4, "r%d", "r%d.invalid", ""),
                three.dialer(),
                three.guard(),
                three.timing(),
                three.events(),
                three.clock());
    }

    /** Stores and returns a topology in which a commit on r1 waits for n standbys. */
    private Topology waitingFor(int n) {
        QuorumRule rule = new QuorumRule(Epoch.FIRST, "r1", new TreeSet<>(STANDBYS), n);
        Topology topology = journalStore.topology().orElseThrow().withRule(rule, "a test");
        journalStore.write(topology);
        return topology;
    }

    /**
     * Simulates the loss of the primary and of the given nodes. The remaining standbys report that
     * they are cut off.
     */
    private void primaryDies(String... others) {
        cluster.refuses("r1");
        STANDBYS.forEach(node -> cluster.answers(node, DeciderFixture.cutOff()));
        for (String node : others) {
            cluster.refuses(node);
            dialer.refuse(node);
        }
    }

    /** Reports that the node has promised an epoch that is not in etcd. */
    private void promisedElsewhere(String node) {
        cluster.answers(node, DeciderFixture.promised(DeciderFixture.cutOff(), "9_1"));
    }

    private Journal begun() {
        return Epochs.begin(journalStore, "r1", "dead: a test", now);
    }

    private Journal r2Chosen() {
        QuorumRule rule = new QuorumRule(TWO, "r2", new TreeSet<>(List.of("r3", "r4")), 2);
        Fork fork = new Fork(1, Lsn.parse("0/3000000"), Lsn.parse("0/3000000"));
        return journalStore.write(
                begun().withCandidate(new Journal.Candidate("r2", rule, fork), Map.of()));
    }

    private ForcedFailoverRequest order() {
        return ForcedFailoverRequest.dryRun("1", "ann", "it burns", null, false, now)
                .confirm("2", List.of(), now);
    }

    private static NodeState primary(QuorumRule rule) {
        List<NodeState.Sender> senders =
                rule.voters().stream()
                        .map(node -> new NodeState.Sender(node, "streaming", "quorum", null, 0))
                        .toList();
        return state(false, rule.standbyNames().value(), null, senders);
    }

    private static NodeState streaming(String node) {
        String slot = SlotNames.of(Epoch.FIRST, node);
        NodeState.Receiver receiver =
                new NodeState.Receiver("streaming", "r1.invalid", 5432, slot, 10L);
        return state(true, "", receiver, List.of());
    }

    private static NodeState state(
            boolean standby,
            String names,
            NodeState.@Nullable Receiver receiver,
            List<NodeState.Sender> senders) {
        return new NodeState(
                standby, 1, null, null, null, false, false, names, null, "7", 170011, List.of(),
                receiver, senders, Map.of(), null, null, null, null, null);
    }

    /** Returns whether the statement was sent in a control session, which may change the node. */
    private static boolean mayChange(Statement statement) {
        return statement.login().applicationName().equals(ControlSession.APPLICATION_NAME);
    }

    private boolean isFenced(String node) {
        return dialer.seen().stream()
                .anyMatch(s -> s.is(node, "default_transaction_read_only = 'on'"));
    }

    private List<Epoch> epochs() {
        return journalStore.epochs().stream().map(EpochRecord::epoch).toList();
    }

    private static Refusal refusal(JournalStore journalStore) {
        return journalStore.notices().refusal().orElseThrow();
    }

    private void assertSealed(int epoch, String primary) {
        Topology sealed = journalStore.topology().orElseThrow();
        assertThat(sealed.epoch()).isEqualTo(new Epoch(epoch));
        assertThat(sealed.primary()).isEqualTo(primary);
        assertThat(journalStore.openJournal()).isEmpty();
    }

    /** Asserts that no node was contacted at all. */
    private void assertUntouched() {
        assertThat(dialer.seen()).isEmpty();
    }
}
