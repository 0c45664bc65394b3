package io.pgbaton.operations.orders;

import io.pgbaton.cluster.domain.FailoverReport;
import io.pgbaton.cluster.domain.FailoverRequest;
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
public final class FailoverOrders {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(2);

    private final OrderClient<FailoverRequest> orders;

    /** Receives the state of a failover at each poll after it has begun. */
    @FunctionalInterface
    public interface Progress {

        /**
         * Reports the current state of the failover.
         *
         * @param journal the latest recovery journal
         * @param refusal the decider's latest refusal
         */
        void tell(FailoverRequest running, Optional<Journal> journal, Optional<Refusal> refusal);
    }

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public FailoverOrders(Store store, String cluster, InstantSource clock) {
        this.orders =
                new OrderClient<>(
                        store,
                        cluster,
                        clock,
                        Key.failover(cluster),
                        "failover",
                        "or wait up to a minute for it to be answered",
                        FailoverRequest::waiting,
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
     * @throws OrderTrouble if Patroni manages the cluster, the cluster file has no such node, or
     *     another request is pending
     */
    public FailoverRequest look(String author, String why, @Nullable String to, boolean fenced) {
        RunByPatroni.refuse(orders.store(), orders.cluster(), "patronictl failover");
        DeclaredNodes.require(orders.store(), orders.cluster(), to);
        return orders.ask(
                FailoverRequest.look(OrderClient.id(), author, why, to, fenced, orders.now()));
    }

    /**
     * Requests the failover that {@link #look} reported on, accepting the data loss shown in the
     * report. Does not wait for it.
     *
     * @throws OrderTrouble if another request is pending
     */
    public FailoverRequest order(FailoverRequest looked) {
        FailoverReport report = looked.report();
        List<String> missing = report == null ? List.of() : report.missing();
        return orders.ask(looked.accepting(OrderClient.id(), missing, orders.now()));
    }

    /**
     * Waits for a request to end, and returns its final state. Cancels the request if no decider
     * starts it in time.
     *
     * @param sleep waits for the given number of milliseconds
     * @throws OrderTrouble if the request does not end in time, or another request replaces it
     */
    public FailoverRequest await(FailoverRequest asked, Progress progress, LongConsumer sleep) {
        Store store = orders.store();
        Key<Journal> journal = Key.recovery(orders.cluster());
        Key<Refusal> refusal = Key.refusal(orders.cluster());
        return orders.await(
                asked,
                running ->
                        progress.tell(
                                running,
                                OrderClient.look(store, journal).map(Versioned::value),
                                OrderClient.look(store, refusal).map(Versioned::value)),
                waiting ->
                        waiting.answered(
                                FailoverRequest.State.CANCELLED,
                                "no coordinator started it in time",
                                null),
                sleep);
    }
}
