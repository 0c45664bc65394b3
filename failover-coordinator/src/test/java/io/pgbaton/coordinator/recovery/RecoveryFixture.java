package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.events.Event;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Three fake nodes r1 to r3 in epoch 1, an in-memory etcd, and one decider. The primary r1 is dead.
 */
public final class RecoveryFixture {

    public static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private static final Timing BRISK =
            new Timing(
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(1),
                    Duration.ofMillis(800),
                    Duration.ofMillis(200),
                    Duration.ofMillis(200),
                    Duration.ofMillis(200),
                    Duration.ofMillis(300));

    /** The timeouts of the contexts that are created from now on. */
    public Timing timing = BRISK;

    public final FakeNodes nodes = new FakeNodes();
    public final FakeNodes.Node r2 = nodes.add("r2");
    public final FakeNodes.Node r3 = nodes.add("r3");
    public final List<Event> reported = new CopyOnWriteArrayList<>();
    public final MemoryStore store = new MemoryStore();
    public final QuorumRule rule =
            new QuorumRule(Epoch.FIRST, "r1", new TreeSet<>(List.of("r2", "r3")), 1);
    final ClusterSpec spec;
    public final JournalStore journalStore;
    public final RecoveryContext context;

    public RecoveryFixture() {
        this("");
    }

    /** Creates the fixture, with additional lines in the cluster file's {@code spec}. */
    public RecoveryFixture(String more) {
        spec = ClusterFiles.orders("r%d", "r%d.invalid", more);
        journalStore = elected(store);
        context = context(nodes);
        journalStore.adopt(new Topology(Epoch.FIRST, "r1", rule, null, 1, NOW, "adopted"));
    }

    /**
     * Elects a new decider, which replaces the previous one, and returns its {@link JournalStore}.
     */
    public static JournalStore elected(MemoryStore store) {
        store.delete(Key.decider("orders"));
        long token = store.put(Key.decider("orders"), new Member("d1", "d1:8082", NOW)).revision();
        JournalStore journalStore =
                new JournalStore(
                        store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});
        journalStore.load();
        return journalStore;
    }

    /** Returns a recovery context that uses this dialer. */
    public RecoveryContext context(NodeDialer dialer) {
        return context(dialer, step -> {});
    }

    /** Returns a recovery context that uses this dialer and this lease check. */
    RecoveryContext context(NodeDialer dialer, StepGuard guard) {
        return TestContexts.recovery(
                spec, dialer, guard, timing, reported::add, Clock.fixed(NOW, ZoneOffset.UTC));
    }
}
