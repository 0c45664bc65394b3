package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates records of epochs that were abandoned after pg1's epoch 3, and the WAL positions that
 * standbys have afterwards.
 */
final class AbandonedEpochsFixture {

    static final QuorumRule SEALED = Fixtures.rule(3, "pg1", 1, "pg2", "pg3");
    static final QuorumRule OF_PG2 = Fixtures.rule(4, "pg2", 1, "pg3");
    static final Revoked UNTOUCHED = at("pg3", 3, "pg1", 1);
    static final Revoked DESCENDANT = at("pg3", 4, "pg2", 2);

    private AbandonedEpochsFixture() {}

    static AbandonedEpochs unsealed(EpochRecord... records) {
        return new AbandonedEpochs(Fixtures.topology(SEALED), List.of(records));
    }

    static EpochRecord given(int epoch, QuorumRule rule) {
        return record(epoch, rule, journal(epoch, rule));
    }

    static EpochRecord record(int epoch, @Nullable QuorumRule rule, @Nullable Journal journal) {
        return new EpochRecord(
                new Epoch(epoch), EpochRecord.Outcome.ABANDONED, rule, journal, List.of());
    }

    static Journal journal(int epoch, QuorumRule rule) {
        return begun(epoch)
                .withCandidate(
                        new Journal.Candidate(
                                rule.primary(), rule, new Fork(1, new Lsn(1000), null)),
                        Map.of())
                .withPhase(RecoveryPhase.ABANDONED);
    }

    static Journal begun(int epoch) {
        return Journal.begin(
                new Epoch(epoch), 7, Journal.Kind.FAILOVER, "pg1", "dead", Instant.EPOCH);
    }

    /** Returns a revoked standby whose WAL has the given newest marker and timeline. */
    static Revoked at(String node, int marker, String marked, int timeline) {
        return CandidateChoiceFixture.revoked(
                node,
                new WalPosition(
                        new Marker(new Epoch(marker), marked, new Lsn(1100)),
                        new TimelineHistory(timeline, List.of()),
                        new Lsn(1200)),
                "7000",
                170011,
                false);
    }
}
