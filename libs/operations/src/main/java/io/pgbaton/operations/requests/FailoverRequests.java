package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.FailoverReport;
import io.pgbaton.cluster.domain.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests forced failovers from a cluster's decider, for cases in which automatic failover is
 * refused.
 */
public final class FailoverRequests {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(2);

    private final RequestClient<ForcedFailoverRequest> orders;

    /** Receives the state of a failover at each poll after it has begun. */
    @FunctionalInterface
    public interface Progress {

        /**
         * Reports the current state of the failover.
         *
         * @param journal the latest recovery journal
         * @param refusal the decider's latest refusal
         */
        void onProgress(
                ForcedFailoverRequest running,
                Optional<Journal> journal,
                Optional<Refusal> refusal);
    }

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public FailoverRequests(Store store, String cluster, InstantSource clock) {
        this.orders =
                new RequestClient<>(
                        store,
                        cluster,
                        clock,
                        Key.failover(cluster),
                        "failover",
                        "or wait up to a minute for it to be answered",
                        ForcedFailoverRequest::waiting,
                        UNTIL_ENDED);
    }

    /**
     * Requests a report on what a forced failover would do and what data could be lost, without
     * waiting for the answer.
     *
     * @param why the reason, which is recorded
     * @param to the node to promote; null for the best candidate
     * @param fenced whether the author has made sure that the old primary is powered off, or
     *     isolated from clients and standbys
     * @throws RequestFailedException if Patroni manages the cluster, the cluster file has no such
     *     node, or another request is pending
     */
    public ForcedFailoverRequest requestReport(
            String author, String why, @Nullable String to, boolean fenced) {
        RunByPatroni.refuseIfPatroni(orders.store(), orders.cluster(), "patronictl failover");
        DeclaredNodes.require(orders.store(), orders.cluster(), to);
        return orders.submit(
                ForcedFailoverRequest.dryRun(
                        RequestClient.newRequestId(), author, why, to, fenced, orders.now()));
    }

    /**
     * Requests the failover that {@link #requestReport} reported on, accepting the data loss shown
     * in the report. Does not wait for it.
     *
     * @throws RequestFailedException if another request is pending
     */
    public ForcedFailoverRequest requestFailover(ForcedFailoverRequest looked) {
        FailoverReport report = looked.report();
        List<String> missing = report == null ? List.of() : report.missing();
        return orders.submit(looked.confirm(RequestClient.newRequestId(), missing, orders.now()));
    }

    /**
     * Waits for a request to end, and returns its final state. Cancels the request if no decider
     * starts it in time.
     *
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the request does not end in time, or another request
     *     replaces it
     */
    public ForcedFailoverRequest await(
            ForcedFailoverRequest asked, Progress progress, LongConsumer sleep) {
        Store store = orders.store();
        Key<Journal> journal = Key.recovery(orders.cluster());
        Key<Refusal> refusal = Key.refusal(orders.cluster());
        return orders.await(
                asked,
                running ->
                        progress.onProgress(
                                running,
                                RequestClient.look(store, journal).map(Versioned::value),
                                RequestClient.look(store, refusal).map(Versioned::value)),
                waiting ->
                        waiting.endedWithoutChange(
                                ForcedFailoverRequest.State.CANCELLED,
                                "no coordinator started it in time",
                                null),
                sleep);
    }
}
