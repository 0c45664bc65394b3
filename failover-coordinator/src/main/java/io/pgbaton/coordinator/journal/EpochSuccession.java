package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Begins epochs, and abandons an epoch for the next one. Each change is one fenced etcd transaction
 * (I1, I7), which also updates the request that caused it. Not thread-safe.
 *
 * @see JournalStore#succession()
 */
public final class EpochSuccession {

    private final String cluster;
    private final FencedKeys keys;
    private final EpochRecords records;

    EpochSuccession(String cluster, FencedKeys keys, EpochRecords records) {
        this.cluster = cluster;
        this.keys = keys;
        this.records = records;
    }

    /**
     * Returns the journal for a new epoch, above every epoch that was ever begun. Writes nothing.
     */
    public Journal plan(Journal.Kind kind, String oldPrimary, String reason, Instant now) {
        return Journal.begin(records.next(), keys.token(), kind, oldPrimary, reason, now);
    }

    /**
     * Begins a planned epoch, in one transaction with other changes.
     *
     * @param also changes to keys outside this cluster; the epoch begins only if they can be
     *     committed
     */
    public Journal begin(Journal planned, List<Change<?>> also) {
        return commitBegin(planned, also);
    }

    /**
     * Begins a new epoch for a forced failover, and marks the request as running in the same
     * transaction.
     */
    public Journal begin(ForcedFailoverRequest request, FailoverReport found, Instant now) {
        Journal journal =
                ordered(
                        plan(Journal.Kind.FAILOVER, found.from(), request.describe(), now),
                        request,
                        now);
        return commitBegin(journal, List.of(running(request, journal, found)));
    }

    /**
     * Begins a planned switchover's epoch, and marks the request as running in the same
     * transaction.
     */
    public Journal begin(Journal planned, SwitchoverRequest request, SwitchoverReport preflight) {
        SwitchoverRequest running = request.running(planned.epoch(), preflight);
        return commitBegin(planned, List.of(keys.change(Key.switchover(cluster), running)));
    }

    /** Continues an open epoch that has no candidate yet as a forced failover. */
    public Journal continueAsForced(
            Journal open, ForcedFailoverRequest request, FailoverReport found, Instant now) {
        Journal ordered = ordered(open.takenOverBy(keys.token()), request, now);
        keys.commit(journalChange(ordered), running(request, ordered, found));
        return ordered;
    }

    private static Journal ordered(Journal journal, ForcedFailoverRequest request, Instant now) {
        return journal.withStep(new Journal.Step(Journal.FORCED_STEP, now, 0, request.describe()));
    }

    /**
     * Abandons an epoch and begins the next in one transaction. There is thus no moment without an
     * open journal, in which a fenced primary would look healthy or a pool would route back to it.
     * A switchover that has lost its candidate continues as a failover.
     *
     * @param toReclone the nodes whose WAL may contain the abandoned promotion (I13)
     */
    public Journal abandonAndBegin(Journal given, Instant now, Collection<String> toReclone) {
        return abandonAndBegin(given, next(given, given.reason(), now), toReclone, List.of());
    }

    /**
     * Abandons an epoch and begins the next for a forced failover, and marks the request as running
     * in the same transaction.
     */
    public Journal abandonAndBegin(
            Journal given,
            ForcedFailoverRequest request,
            FailoverReport found,
            Instant now,
            Collection<String> toReclone) {
        Journal next = ordered(next(given, request.describe(), now), request, now);
        return abandonAndBegin(given, next, toReclone, List.of(running(request, next, found)));
    }

    /**
     * Begins an epoch that the two-site logic has chosen, replacing any open journal, in one
     * transaction with other changes.
     *
     * @param open the journal to abandon, or null if none is open
     * @param nodes the nodes of this site
     */
    Journal replace(
            @Nullable Journal open, Journal next, Collection<String> nodes, List<Change<?>> also) {
        if (next.epoch().compareTo(records.newest()) <= 0) {
            throw new IllegalStateException(
                    "epoch " + next.epoch() + " is not higher than all recorded epochs");
        }
        if (open != null && open.phase().next().contains(RecoveryPhase.ABANDONED)) {
            return abandonAndBegin(open, next, open.nodesThatMayHavePromotion(nodes), also);
        }
        List<Change<?>> changes = new ArrayList<>(also);
        if (open != null) {
            changes.add(records.abandoned(open));
        }
        return commitBegin(next, changes);
    }

    private Journal next(Journal given, String reason, Instant now) {
        return Journal.begin(
                records.next(),
                keys.token(),
                Journal.Kind.FAILOVER,
                given.oldPrimary(),
                reason,
                now);
    }

    private Journal abandonAndBegin(
            Journal given, Journal next, Collection<String> toReclone, List<Change<?>> also) {
        Journal abandoned = given.abandoned(next.began());
        List<Change<?>> changes = new ArrayList<>();
        changes.add(records.change(abandoned, EpochRecord.Outcome.ABANDONED, toReclone));
        changes.addAll(also);
        return commitBegin(next, changes);
    }

    private Journal commitBegin(Journal journal, List<Change<?>> also) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(journalChange(journal));
        changes.add(records.change(journal, EpochRecord.Outcome.BEGUN));
        changes.addAll(also);
        keys.commit(changes.toArray(Change<?>[]::new));
        return journal;
    }

    private Change<ForcedFailoverRequest> running(
            ForcedFailoverRequest request, Journal journal, FailoverReport found) {
        return keys.change(Key.failover(cluster), request.running(journal.epoch(), found));
    }

    private Change<Journal> journalChange(Journal journal) {
        return keys.change(Key.recovery(cluster), journal);
    }
}
