package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.Event;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A recovery context and a {@link JournalStore} on an in-memory etcd, with a clock that the test
 * advances.
 */
public final class FakeDecider {

    private static final QuorumRule RULE =
            new QuorumRule(new Epoch(4), "pg2", new TreeSet<>(List.of("pg1", "pg3")), 1);

    /** A topology of epoch 4, with pg2 as the primary and {@code ANY 1} of the other nodes. */
    public static final Topology TOPOLOGY =
            new Topology(new Epoch(4), "pg2", RULE, null, 2, Instant.EPOCH, "switchover");

    private final AtomicLong nanos = new AtomicLong();

    public final List<Event> reported = new CopyOnWriteArrayList<>();
    final MemoryStore store = new MemoryStore();
    public final JournalStore journalStore;
    public final RecoveryContext context;

    public FakeDecider() {
        this((address, login, timeout) -> {
            throw new NodeException(NodeException.Kind.REFUSED, null, address + " refused");
        });
    }

    public FakeDecider(NodeDialer dialer) {
        long token =
                store.put(Key.decider("orders"), new Member("d1", "d1:8082", Instant.EPOCH))
                        .revision();
        journalStore =
                new JournalStore(
                        store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});
        context =
                TestContexts.recovery(
                        ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                        dialer,
                        step -> {},
                        Timing.DEFAULT,
                        reported::add,
                        Clock.systemUTC());
        journalStore.load();
    }

    public long nanos() {
        return nanos.get();
    }

    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
