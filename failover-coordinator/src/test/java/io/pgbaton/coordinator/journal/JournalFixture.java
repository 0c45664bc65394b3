package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A decider's {@link JournalStore} for the cluster "orders" on an in-memory etcd, and values to
 * write to it.
 */
final class JournalFixture {

    static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    static final String CLUSTER = "orders";

    final MemoryStore store = new MemoryStore();
    final long token = store.put(Key.decider(CLUSTER), new Member("c1", "c1:8082", NOW)).revision();

    /** The number of lease checks that still succeed. */
    int checksLeft = Integer.MAX_VALUE;

    final JournalStore journalStore =
            new JournalStore(
                    store, CLUSTER, new LeaderGuard(Key.decider(CLUSTER), token), this::checkLease);

    private void checkLease(Duration step) {
        if (checksLeft-- <= 0) {
            throw new StepGuard.LeadershipLost("too short for a step");
        }
    }

    Journal begin() {
        return Epochs.begin(journalStore, "pg1", "dead", NOW);
    }

    static Journal done(Journal begun) {
        return begun.withCandidate(candidate(), Map.of())
                .withPhase(RecoveryPhase.SEALING)
                .withPhase(RecoveryPhase.DONE);
    }

    static Journal.Candidate candidate() {
        return new Journal.Candidate(
                "pg2",
                new QuorumRule(new Epoch(4), "pg2", new TreeSet<>(List.of("pg3")), 1),
                new Fork(1, new Lsn(1000), new Lsn(1000)));
    }

    static Topology topology(int epoch) {
        QuorumRule rule =
                new QuorumRule(new Epoch(epoch), "pg1", new TreeSet<>(List.of("pg2", "pg3")), 1);
        return new Topology(new Epoch(epoch), "pg1", rule, null, 1, NOW, "adopted");
    }

    static EpochRecord record(
            int epoch,
            EpochRecord.Outcome outcome,
            @Nullable QuorumRule rule,
            @Nullable Journal journal) {
        return new EpochRecord(new Epoch(epoch), outcome, rule, journal, List.of());
    }

    static Hold hold(Hold.Kind kind, @Nullable Instant until) {
        return new Hold(kind, "ann", "why", NOW, until);
    }

    static SwitchoverRequest request() {
        return SwitchoverRequest.request("1", "ann", "pg2", null, false, NOW);
    }

    static SwitchoverReport report() {
        return new SwitchoverReport("pg1", "pg2", List.of());
    }

    /**
     * Returns a view of the cluster that has only the hold and the switchover request, as another
     * reader saw them.
     */
    static ClusterView view(
            @Nullable Versioned<Hold> hold, @Nullable Versioned<SwitchoverRequest> asked) {
        return new ClusterView(
                CLUSTER, 1, null, null, null, null, null, null, hold, null, asked, null, null, null,
                null, null, null);
    }
}
