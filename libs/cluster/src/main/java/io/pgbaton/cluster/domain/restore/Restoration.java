package io.pgbaton.cluster.domain.restore;

import io.pgbaton.cluster.domain.Epoch;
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
 * @param until the recovery target time; null to recover to the end of the WAL archive
 * @param timeline the timeline to recover along; 0 for the latest one in the repository
 * @param replaced the cluster's timeline before the restore; 0 if unknown
 * @param source the node that restores from the repository; all other nodes are cloned from it
 * @param promise the promise written to the restored data, for an epoch above every epoch ever
 *     started
 * @param gone the nodes that the operator has confirmed to be no longer running
 * @param discard whether the old data may be deleted if there is not enough free space to keep it
 *     alongside the restored data
 * @param answer what the restore is waiting for, or how it ended; null if there is nothing to
 *     report
 * @param detours the periods discarded by this and earlier completed restores, oldest first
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
        List<DiscardedPeriod> detours)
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

    /**
     * Returns the timeline on which to find a recovery target time. A period that an earlier
     * restore discarded is not part of any later timeline.
     *
     * @param newest the cluster's latest restore; null if there was none
     * @param moment the recovery target time; null for the present
     * @param sealed the cluster's current timeline
     */
    public static int timelineAt(
            @Nullable Restoration newest, @Nullable Instant moment, int sealed) {
        if (newest == null || moment == null) {
            return sealed;
        }
        return newest.detours.stream()
                .filter(detour -> detour.contains(moment))
                .findFirst()
                .map(DiscardedPeriod::timeline)
                .orElse(sealed);
    }

    public Restoration withStatus(@Nullable String told) {
        return in(state, told, gone, discard, detours);
    }

    /**
     * Returns a copy of this request with additional confirmations from the operator: more nodes
     * that are no longer running, and whether old data may be deleted.
     */
    public Restoration withConfirmations(Set<String> more, boolean deletes) {
        Set<String> all = new TreeSet<>(gone);
        all.addAll(more);
        return in(state, answer, all, discard || deletes, detours);
    }

    public Restoration cancelled(String told) {
        return in(State.CANCELLED, told, gone, discard, detours);
    }

    /**
     * Returns a copy of this request after the cluster has resumed service with the restored data.
     */
    public Restoration done(String told, Instant now) {
        List<DiscardedPeriod> all = new ArrayList<>(detours);
        if (until != null && replaced > 0) {
            all.add(new DiscardedPeriod(replaced, until, now));
        }
        return in(State.DONE, told, gone, discard, all);
    }

    private Restoration in(
            State next,
            @Nullable String told,
            Set<String> off,
            boolean deletes,
            List<DiscardedPeriod> given) {
        return new Restoration(
                id, author, asked, until, timeline, replaced, source, promise, off, deletes, next,
                told, given);
    }
}
