package io.pgbaton.node;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreProgress.Step;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports a node's progress in a {@link Restoration} to etcd, repeatedly while it works. A node
 * that stops reporting for long is considered stuck and is restarted. Interrupts the work if the
 * restore is canceled.
 *
 * @param promised the promise in the node's current data
 * @param listener prints a message on this host, unless it repeats the previous one
 */
record RestorationReport(
        Store store,
        String cluster,
        String node,
        Restoration restoration,
        Promise promised,
        InstantSource clock,
        Consumer<String> listener) {

    /** Reports that the node's server is stopped. Returns whether etcd stored the report. */
    boolean reportStopped(String activity) {
        return reportStep(Step.STOPPED, activity, 0, null);
    }

    /** Reports that the node has the restored data. Returns whether etcd stored the report. */
    boolean reportReady(long size, @Nullable RestoreResult result) {
        return reportStep(Step.READY, "has the restored data", size, result);
    }

    private boolean reportStep(
            Step step, String activity, long size, @Nullable RestoreResult result) {
        listener.accept(activity);
        return put(step, activity, size, result);
    }

    private boolean put(Step step, String activity, long size, @Nullable RestoreResult result) {
        Key<RestoreProgress> key = Key.restored(cluster, node);
        RestoreProgress progress =
                new RestoreProgress(
                        node,
                        restoration.id(),
                        step,
                        promised,
                        activity,
                        size,
                        clock.instant(),
                        result);
        try {
            return ConfirmedWrite.put(store, key, store.get(key), progress).isPresent();
        } catch (StoreUnavailable e) {
            // The next report will retry.
            return false;
        }
    }

    /**
     * Runs the work and reports its progress periodically.
     *
     * @param work the work, which receives a callback for its progress messages
     */
    void runWithProgress(String activity, Consumer<Consumer<String>> work) {
        new ProgressReporter(listener, now -> put(Step.STOPPED, now, 0, null), this::hasEnded)
                .runWithProgress(activity, work);
    }

    private boolean hasEnded() {
        try {
            return store.get(Key.restoration(cluster))
                    .map(Versioned::value)
                    .filter(now ->
                            now.id().equals(restoration.id()) && now.state() == restoration.state())
                    .isEmpty();
        } catch (StoreUnavailable e) {
            return false;
        }
    }
}
