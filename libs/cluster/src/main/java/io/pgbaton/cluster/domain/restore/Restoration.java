package io.pgbaton.cluster.domain.restore;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A request for an in-place point-in-time recovery (PITR) of a cluster (docs/design/failover.md,
 * "Back in time"). An operator writes it in state {@link State#RUNNING} and may cancel it; the
 * decider completes it. While it runs, the decider makes no other decisions for the cluster.
 *
 * @param until the recovery target time; used only if {@code target} is null
 * @param timeline the timeline that the plan announced if {@code backup} is set, and otherwise the
 *     cluster's; 0 if unknown
 * @param replaced the cluster's timeline before the restore; 0 if it is unknown, or if the
 *     repository is another database's
 * @param source the node that restores from the repository; all other nodes are cloned from it
 * @param promise the promise written to the restored data, for an epoch above every epoch ever
 *     started
 * @param gone the nodes that the operator has confirmed to be no longer running
 * @param discard whether the old data may be deleted if there is not enough free space to keep it
 *     alongside the restored data
 * @param answer what the restore is waiting for, or how it ended; null if there is nothing to
 *     report
 * @param detours the periods discarded by this and earlier completed restores, oldest first
 * @param target the recovery target; null in a request that was stored before version 0.7.0
 * @param backup the backup that the plan announced; null if the requester could not read the
 *     repository
 * @param result what was restored; null until all nodes have the restored data, and in a request
 *     that was stored before version 0.7.0
 */
public record Restoration(
        String id,
        String author,
        Instant asked,
        @Nullable Instant until,
        int timeline,
        int replaced,
        String source,
        Promise promise,
        Set<String> gone,
        boolean discard,
        State state,
        @Nullable String answer,
        List<DiscardedPeriod> detours,
        @Nullable RecoveryTarget target,
        @Nullable String backup,
        @Nullable RestoreResult result)
        implements OperatorRequest {

    /**
     * The setting that records which restore request produced a data directory. Clones of that
     * directory inherit it. Like the promise, it is stored in postgresql.auto.conf.
     */
    public static final String SETTING = "pgbaton.restored";

    /**
     * The epoch after a restore is rounded up to a multiple of this number, so that it is also
     * above epochs of which neither etcd nor any surviving node has a record.
     */
    private static final long EPOCH_ROUNDING = 1000;

    /** The state of an in-place restore. */
    public enum State {
        /**
         * The nodes stop, one of them restores from the repository, and the others are cloned from
         * it.
         */
        RUNNING,
        /** The restore has completed, and clients write to the restored data. */
        DONE,
        /** The restore was canceled, and the nodes continue with their previous data. */
        CANCELLED
    }

    public Restoration {
        gone = Set.copyOf(gone);
        detours = List.copyOf(detours);
    }

    /**
     * Returns the promise to write to the restored data, so that the nodes reject all earlier
     * deciders.
     *
     * @param newest the highest known epoch
     */
    public static Promise promiseAbove(Epoch newest) {
        return new Promise(new Epoch((newest.number() / EPOCH_ROUNDING + 1) * EPOCH_ROUNDING), 0);
    }

    @Override
    public boolean waiting() {
        return false;
    }

    @Override
    public boolean hasEnded() {
        return state != State.RUNNING;
    }

    /** Returns the recovery target, whichever version wrote the request. */
    public RecoveryTarget recoveryTarget() {
        return target == null ? RecoveryTarget.at(until) : target;
    }

    /**
     * Returns a copy of this request with the plan that was made from the repository.
     *
     * @param sameDatabase whether the repository's backups are of the database that the cluster has
     *     now
     */
    public Restoration withPlan(String label, int planned, boolean sameDatabase) {
        return new Restoration(
                id,
                author,
                asked,
                until,
                planned,
                sameDatabase ? replaced : 0,
                source,
                promise,
                gone,
                discard,
                state,
                answer,
                detours,
                target,
                label,
                result);
    }

    /** Returns a copy of this request with what its source has restored. */
    public Restoration withResult(RestoreResult restored) {
        return in(state, answer, gone, discard, detours, restored);
    }

    /**
     * Returns the identities as they apply to the restored data while this request is running. That
     * data has another system identifier if it replaces an empty database.
     */
    public Identities applyTo(Identities identities) {
        String system = result == null ? null : result.system();
        return hasEnded() || system == null || identities.system() == null
                ? identities
                : new Identities(system, identities.nodes(), identities.routes());
    }

    public Restoration withStatus(@Nullable String message) {
        return in(state, message, gone, discard, detours, result);
    }

    /**
     * Returns a copy of this request with additional confirmations from the operator: more nodes
     * that are no longer running, and whether old data may be deleted.
     */
    public Restoration withConfirmations(Set<String> more, boolean deletes) {
        Set<String> all = new TreeSet<>(gone);
        all.addAll(more);
        return in(state, answer, all, discard || deletes, detours, result);
    }

    public Restoration cancelled(String message) {
        return in(State.CANCELLED, message, gone, discard, detours, result);
    }

    /**
     * Returns a copy of this request after the cluster has resumed service with the restored data.
     */
    public Restoration done(String message, Instant now) {
        List<DiscardedPeriod> all = new ArrayList<>(detours);
        Instant after = recoveryTarget().time();
        if (after != null && replaced > 0) {
            all.add(new DiscardedPeriod(replaced, after, now));
        }
        return in(
                State.DONE,
                result == null ? message : message + "; " + result.describe(),
                gone,
                discard,
                all,
                result);
    }

    private Restoration in(
            State next,
            @Nullable String message,
            Set<String> off,
            boolean deletes,
            List<DiscardedPeriod> given,
            @Nullable RestoreResult restored) {
        return new Restoration(
                id, author, asked, until, timeline, replaced, source, promise, off, deletes, next,
                message, given, target, backup, restored);
    }
}
