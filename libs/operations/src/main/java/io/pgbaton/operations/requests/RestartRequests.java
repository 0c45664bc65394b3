package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.RestartRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Requests rolling restarts from a cluster's decider. */
public final class RestartRequests {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(30);

    /** The command to use instead if Patroni manages the cluster. */
    private static final String INSTEAD = "patronictl restart --pending";

    private final RequestClient<RestartRequest> orders;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public RestartRequests(Store store, String cluster, InstantSource clock) {
        this.orders =
                new RequestClient<>(
                        store,
                        cluster,
                        clock,
                        Key.restart(cluster),
                        "rolling restart",
                        "or cancel it with pgbaton restart --cancel",
                        known -> !known.hasEnded(),
                        UNTIL_ENDED);
    }

    /**
     * Requests a rolling restart without waiting for it.
     *
     * @param node the only node to restart, even if it has no pending setting; null for every node
     *     with a setting that is pending a restart
     * @param dryRun whether only to report which nodes would be restarted
     * @throws RequestFailedException if Patroni manages the cluster, the cluster file has no such
     *     node, or another restart is in progress
     */
    public RestartRequest submit(String author, @Nullable String node, boolean dryRun) {
        RunByPatroni.refuseIfPatroni(orders.store(), orders.cluster(), INSTEAD);
        SiteRequests.requireActiveSite(orders.store(), orders.cluster(), "a rolling restart");
        DeclaredNodes.require(orders.store(), orders.cluster(), node);
        return orders.submit(
                RestartRequest.request(
                        RequestClient.newRequestId(), author, node, dryRun, orders.now()));
    }

    /**
     * Waits for a request to end, and returns its final state. Cancels the request if no decider
     * starts it in time.
     *
     * @param progress called at each poll after the restart has begun
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the request does not end in time, or another request
     *     replaces it
     */
    public RestartRequest await(
            RestartRequest asked, Consumer<RestartRequest> progress, LongConsumer sleep) {
        return orders.await(
                asked,
                progress,
                waiting -> waiting.ended(State.CANCELLED, "no coordinator started it in time"),
                sleep);
    }

    /**
     * Cancels the pending or running restart. A node that is being restarted comes back up, and no
     * further node is stopped.
     *
     * @throws RequestFailedException if Patroni manages the cluster, or there is no restart to
     *     cancel
     */
    public RestartRequest cancel(String author) {
        RunByPatroni.refuseIfPatroni(orders.store(), orders.cluster(), INSTEAD);
        return orders.change(
                found ->
                        found.filter(known -> !known.hasEnded())
                                .map(known -> known.ended(State.CANCELLED, "by " + author)));
    }
}
