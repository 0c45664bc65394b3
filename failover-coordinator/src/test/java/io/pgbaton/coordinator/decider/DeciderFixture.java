package io.pgbaton.coordinator.decider;

import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.AlertRouter;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a decider for tests: three nodes in epoch 4 with pg1 as the primary, an
 * in-memory etcd, and a manual clock.
 */
public final class DeciderFixture {

    public static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    public final MemoryStore store = new MemoryStore();
    public final List<Event> reported = new CopyOnWriteArrayList<>();
    public final JournalStore journalStore;
    public final RecoveryContext context;
    private final Map<String, Map<String, AgedObservation>> snapshots = new HashMap<>();
    private Instant now = NOW;

    /** Creates the fixture, with additional lines in the cluster file's {@code spec}. */
    public DeciderFixture(String more) {
        long token = store.put(Key.decider("orders"), new Member("d1", "d1:8082", NOW)).revision();
        journalStore =
                new JournalStore(
                        store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});
        context =
                TestContexts.recovery(
                        ClusterFiles.orders("pg%d", "10.0.0.%d", more),
                        (address, login, timeout) -> {
                            throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                        },
                        step -> {},
                        Timing.DEFAULT,
                        reported::add,
                        new SetClock());
        journalStore.load();
        journalStore.adopt(topology("pg1"));
    }

    /**
     * Writes one of Patroni's etcd keys. The value is stored verbatim, because not all of Patroni's
     * values are JSON.
     */
    public void patroni(String key, String value) {
        store.put(new Key<>("/service/orders/" + key, RawValue.class), new RawValue(value));
    }

    /**
     * Reports a healthy cluster, in which both standbys stream from pg1 and no restart is pending.
     */
    public DeciderFixture healthy() {
        answers("pg1", primary());
        answers("pg2", standby("pg2"));
        answers("pg3", standby("pg3"));
        return this;
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    /**
     * Returns the context as a new decider has it, in which alerts are stored in etcd and published
     * from there.
     */
    public RecoveryContext alerting() {
        AlertBoard alerts = new AlertBoard(store, "orders", null, reported::add);
        return TestContexts.recovery(
                context.spec(),
                context.dialer(),
                context.guard(),
                context.timing(),
                new AlertRouter(alerts, reported::add, context.clock()),
                context.clock());
    }

    /** Returns the context of a Patroni cluster, with alerts as in {@link #alerting}. */
    public RecoveryContext patroni() {
        RecoveryContext alerting = alerting();
        return TestContexts.recovery(
                ClusterFiles.patroni(""),
                alerting.dialer(),
                alerting.guard(),
                alerting.timing(),
                alerting.events(),
                alerting.clock());
    }

    /** Returns the value of a Patroni member's key in etcd. */
    public static String member(String host) {
        return "{\"conn_url\":\"postgres://%s\",\"api_url\":\"http://%s:8008/patroni\"}"
                .formatted(host, host);
    }

    /** Returns the dependencies of a decider that uses this fixture. */
    public DeciderContext decider(FleetBudget fleet) {
        return TestContexts.decider(
                "orders",
                store,
                Optional::empty,
                new EvidenceFeed(),
                new PoolFeed(),
                fleet,
                context.dialer(),
                Timing.DEFAULT,
                reported::add,
                context.clock(),
                host -> {});
    }

    public Topology topology(String primary) {
        return topology(primary, 4);
    }

    public Topology topology(String primary, long epoch) {
        TreeSet<String> voters = new TreeSet<>(List.of("pg1", "pg2", "pg3"));
        voters.remove(primary);
        QuorumRule rule = new QuorumRule(new Epoch(epoch), primary, voters, 1);
        return new Topology(new Epoch(epoch), primary, rule, null, 2, NOW, "adopted");
    }

    public void answers(String node, NodeState state) {
        sees(node, ProbeOutcome.ANSWERED, state);
    }

    public void refuses(String node) {
        sees(node, ProbeOutcome.REFUSED, null);
    }

    private void sees(String node, ProbeOutcome outcome, @Nullable NodeState state) {
        for (String vantage : List.of("a", "b", "c")) {
            snapshots
                    .computeIfAbsent(node, n -> new HashMap<>())
                    .put(vantage, sighting(vantage, node, outcome, state));
        }
    }

    /** Returns evidence that consists only of one node's state, as observed from one vantage. */
    public static Evidence seen(String node, NodeState state) {
        AgedObservation observation = sighting("a", node, ProbeOutcome.ANSWERED, state);
        return new Evidence(Map.of(node, Map.of("a", observation)));
    }

    private static AgedObservation sighting(
            String vantage, String node, ProbeOutcome outcome, @Nullable NodeState state) {
        Long missing = outcome == ProbeOutcome.ANSWERED ? null : 9000L;
        NodeObserved seen =
                new NodeObserved(
                        "orders", vantage, node, NOW, outcome, NOW, 9000, 9, missing, 1.0, null,
                        state, null, null, null, null);
        return new AgedObservation(seen, Duration.ZERO);
    }

    public Evidence evidence() {
        Map<String, Map<String, AgedObservation>> all = new HashMap<>();
        snapshots.forEach((node, of) -> all.put(node, Map.copyOf(of)));
        return new Evidence(all);
    }

    public Judgement judgement(Topology topology) {
        return Judge.judge(context.spec(), topology, evidence());
    }

    public static NodeState primary(String... pendingRestart) {
        return state(
                false,
                null,
                List.of(
                        new NodeState.Sender("pg2", "streaming", "quorum", null, 0),
                        new NodeState.Sender("pg3", "streaming", "quorum", null, 0)),
                pendingRestart);
    }

    public static NodeState primary(List<NodeState.Sender> senders) {
        return state(false, null, senders);
    }

    public static NodeState standby(String node, String... pendingRestart) {
        return state(
                true,
                new NodeState.Receiver("streaming", "10.0.0.1", 5432, "pgbaton_4_" + node, 10L),
                List.of(),
                pendingRestart);
    }

    /**
     * Returns the state of a standby whose WAL receiver the monitor role is not allowed to read.
     */
    public static NodeState hidden() {
        NodeState.Receiver receiver = new NodeState.Receiver(NodeState.HIDDEN, null, 0, null, null);
        return state(true, receiver, List.of());
    }

    public static NodeState cutOff() {
        return state(true, null, List.of());
    }

    public static NodeState promised(NodeState state, String promise) {
        return new NodeState(
                state.inRecovery(),
                state.timeline(),
                state.writeLsn(),
                state.receiveLsn(),
                null,
                false,
                false,
                "",
                promise,
                state.systemIdentifier(),
                state.serverVersion(),
                List.of(),
                state.receiver(),
                state.senders(),
                Map.of(),
                null,
                null,
                null,
                null,
                null);
    }

    /** Returns the state of a streaming standby that applies WAL with a delay of one hour. */
    public static NodeState delayed(String node) {
        NodeState state = standby(node);
        return new NodeState(
                true,
                state.timeline(),
                null,
                state.receiveLsn(),
                null,
                false,
                false,
                "",
                null,
                state.systemIdentifier(),
                state.serverVersion(),
                List.of(),
                state.receiver(),
                List.of(),
                Map.of(),
                3600.0,
                true,
                null,
                null,
                null);
    }

    private static NodeState state(
            boolean standby,
            NodeState.@Nullable Receiver receiver,
            List<NodeState.Sender> senders,
            String... pendingRestart) {
        return new NodeState(
                standby,
                2,
                standby ? null : "0/3000000",
                standby ? "0/3000000" : null,
                null,
                false,
                false,
                "",
                null,
                "7000",
                170011,
                List.of(pendingRestart),
                receiver,
                senders,
                Map.of(),
                null,
                null,
                null,
                null,
                null);
    }

    private final class SetClock extends Clock {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }
}
