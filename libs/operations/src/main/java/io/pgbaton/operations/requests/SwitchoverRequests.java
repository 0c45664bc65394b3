package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Requests planned switchovers from a cluster's decider. */
public final class SwitchoverRequests {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(2);

    private final RequestClient<SwitchoverRequest> orders;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public SwitchoverRequests(Store store, String cluster, InstantSource clock) {
        this.orders =
                new RequestClient<>(
                        store,
                        cluster,
                        clock,
                        Key.switchover(cluster),
                        "switchover",
                        "or cancel it with pgbaton switchover --cancel",
                        known -> !known.hasEnded(),
                        UNTIL_ENDED);
    }

    /**
     * Requests a switchover without waiting for it.
     *
     * @param to the node to promote; null for the best candidate
     * @param notBefore when to begin; null for immediately
     * @param dryRun whether only to run the pre-flight checks
     * @param drain how to treat running transactions; null for the coordinator's default
     * @throws RequestFailedException if the cluster file has no such node, or another switchover is
     *     pending or running
     */
    public SwitchoverRequest submit(
            String author,
            @Nullable String to,
            @Nullable Instant notBefore,
            boolean dryRun,
            SwitchoverRequest.@Nullable Drain drain) {
        DeclaredNodes.require(orders.store(), orders.cluster(), to);
        return orders.submit(
                SwitchoverRequest.request(
                                RequestClient.newRequestId(),
                                author,
                                to,
                                notBefore,
                                dryRun,
                                orders.now())
                        .withDrainOptions(drain));
    }

    /**
     * Waits for a request to end, and returns its final state. Cancels the request if no decider
     * starts it in time.
     *
     * @param progress called at each poll after the switchover has begun, with the latest journal
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the request does not end in time, or another request
     *     replaces it
     */
    public SwitchoverRequest await(
            SwitchoverRequest asked,
            BiConsumer<SwitchoverRequest, Optional<Journal>> progress,
            LongConsumer sleep) {
        Key<Journal> journal = Key.recovery(orders.cluster());
        SwitchoverRequest.Drain drain = asked.drain();
        Duration draining = drain == null ? Duration.ZERO : drain.timeout().multipliedBy(2);
        return orders.withExtraTimeout(draining)
                .await(
                        asked,
                        request ->
                                progress.accept(
                                        request,
                                        RequestClient.look(orders.store(), journal)
                                                .map(Versioned::value)),
                        waiting ->
                                waiting.endedWithoutChange(
                                        SwitchoverRequest.State.CANCELLED,
                                        "no coordinator started it in time",
                                        null),
                        sleep);
    }

    /**
     * Cancels the pending switchover.
     *
     * @throws RequestFailedException if no switchover is waiting to begin
     */
    public SwitchoverRequest cancel(String author) {
        return orders.change(
                found ->
                        found.filter(SwitchoverRequest::waiting)
                                .map(
                                        waiting ->
                                                waiting.endedWithoutChange(
                                                        SwitchoverRequest.State.CANCELLED,
                                                        "canceled by " + author,
                                                        null)));
    }
}
