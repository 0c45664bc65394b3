package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeRejoined;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RejoinedNodesTest {

    private static final Epoch FOUR = new Epoch(4);
    private static final Key<Rejoin> RECORD = Key.rejoin("orders", FOUR, "pg1");
    private static final Rejoin REWOUND =
            new Rejoin(
                    "pg1",
                    FOUR,
                    Rejoin.How.REWOUND,
                    new Rejoin.Lost(1, Lsn.parse("0/3000148"), Lsn.parse("0/3000250"), 3),
                    Instant.EPOCH,
                    false);

    private final List<Event> reported = new CopyOnWriteArrayList<>();
    private final MemoryStore store = new MemoryStore();
    private final long token =
            store.put(Key.decider("orders"), new Member("d1", "d1:8082", Instant.EPOCH)).revision();
    private final JournalStore journalStore =
            new JournalStore(
                    store, "orders", new LeaderGuard(Key.decider("orders"), token), step -> {});
    private final RejoinedNodes rejoinedNodes = new RejoinedNodes(store, context());
    private final Topology topology =
            new Topology(
                    FOUR,
                    "pg2",
                    new QuorumRule(FOUR, "pg2", new TreeSet<>(List.of("pg1", "pg3")), 1),
                    null,
                    2,
                    Instant.EPOCH,
                    "failover");

    @BeforeEach
    void aTopology() {
        store.put(Key.topology("orders"), topology);
    }

    @Test
    void shouldReportOnceHowANodeRejoinedAndWhatItLost() {
        // Given
        store.put(RECORD, REWOUND);
        journalStore.load();

        // When
        rejoinedNodes.checkForRejoins(journalStore, topology, Set.of("pg3"));
        rejoinedNodes.checkForRejoins(journalStore, topology, Set.of("pg1", "pg3"));
        await().until(() -> onRecord().told());
        new RejoinedNodes(store, context())
                .checkForRejoins(journalStore, topology, Set.of("pg1", "pg3"));

        // Then
        assertThat(reported)
                .containsExactly(
                        new NodeRejoined(
                                "orders",
                                "pg1",
                                4,
                                "rewound",
                                Instant.EPOCH,
                                new NodeRejoined.Lost(1, "0/3000148", "0/3000250", 264, 3)));
    }

    /** The previous decider may have died before it published the event. */
    @Test
    void shouldReportARejoinThatThePreviousDeciderDidNotPublish() {
        // Given
        store.put(RECORD, REWOUND);
        journalStore.load();

        // When
        rejoinedNodes.checkForRejoins(journalStore, topology, Set.of("pg1", "pg3"));

        // Then
        await().until(() -> onRecord().told());
        assertThat(reported).hasSize(1);
    }

    @Test
    void shouldNotReportANodeThatDoesNotFollowYet() {
        // Given
        store.put(RECORD, REWOUND);
        store.put(Key.rejoin("orders", FOUR, "pg3"), of("pg3"));
        journalStore.load();

        // When
        rejoinedNodes.checkForRejoins(journalStore, topology, Set.of("pg3"));

        // Then
        await().until(() -> !reported.isEmpty());
        assertThat(reported).singleElement().extracting(Event::subject).isEqualTo("pg3");
        assertThat(onRecord().told()).isFalse();
    }

    /** I13, 6: only a node on the sealed WAL history can stream through this epoch's slot. */
    @Test
    void shouldRemoveANodeFromTheRecloneListOnceItFollowsAgain() {
        // Given
        EpochRecord abandoned =
                new EpochRecord(
                        new Epoch(3),
                        EpochRecord.Outcome.ABANDONED,
                        null,
                        null,
                        List.of("pg1", "pg2", "pg3"));
        store.put(Key.epoch("orders", abandoned.epoch()), abandoned);
        journalStore.load();

        // When
        rejoinedNodes.checkForRejoins(journalStore, topology, Set.of("pg3"));

        // Then: the primary pg2 is removed from the list too, because it is on its own WAL history.
        assertThat(journalStore.epochs())
                .singleElement()
                .satisfies(record -> assertThat(record.toReclone()).containsExactly("pg1"));
    }

    private Rejoin onRecord() {
        return store.get(RECORD).map(Versioned::value).orElseThrow();
    }

    private static Rejoin of(String node) {
        return new Rejoin(node, FOUR, Rejoin.How.RECLONED, null, Instant.EPOCH, false);
    }

    private RecoveryContext context() {
        return TestContexts.recovery(
                ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                (address, login, timeout) -> {
                    throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                },
                step -> {},
                Timing.DEFAULT,
                reported::add,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    }
}
