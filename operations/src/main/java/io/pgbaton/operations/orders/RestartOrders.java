package io.pgbaton.operations.orders;

import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.cluster.domain.RestartRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Asks a cluster's decider for rolling restarts. */
public final class RestartOrders {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(30);

    /** Where Patroni runs the cluster. */
    private static final String INSTEAD = "patronictl restart --pending";

    private final OrderClient<RestartRequest> orders;

    /**
     * @param clock stamps what is asked for
     */
    public RestartOrders(Store store, String cluster, InstantSource clock) {
        this.orders =
                new OrderClient<>(
                        store,
                        cluster,
                        clock,
                        Key.restart(cluster),
                        "rolling restart",
                        "end it with pgbaton restart --cancel",
                        known -> !known.over(),
                        UNTIL_ENDED);
    }

    /**
     * Asks for one, and does not wait for it.
     *
     * @param node only this one, whether a setting waits for it or not; null: each node that has a
     *     setting which waits for a restart
     * @param dryRun only report what would be restarted
     * @throws OrderTrouble when Patroni runs the cluster, its file has no such node, or another one
     *     is asked for
     */
    public RestartRequest ask(String author, @Nullable String node, boolean dryRun) {
        RunByPatroni.refuse(orders.store(), orders.cluster(), INSTEAD);
        SiteOrders.refuseWhileFollowing(orders.store(), orders.cluster(), "a rolling restart");
        DeclaredNodes.require(orders.store(), orders.cluster(), node);
        return orders.ask(RestartRequest.ask(OrderClient.id(), author, node, dryRun, orders.now()));
    }

    /**
     * The request at its end; taken back where nobody begins it.
     *
     * @param progress told of it at each look after it began
     * @param sleep waits for so many milliseconds
     * @throws OrderTrouble when it does not end in time, or another took its place
     */
    public RestartRequest await(
            RestartRequest asked, Consumer<RestartRequest> progress, LongConsumer sleep) {
        return orders.await(
                asked,
                progress,
                waiting -> waiting.ended(State.CANCELLED, "nobody decided in time"),
                sleep);
    }

    /**
     * Ends the one that waits or runs: whoever is being restarted comes back, nobody else goes.
     *
     * @throws OrderTrouble when Patroni runs the cluster, or there is none
     */
    public RestartRequest cancel(String author) {
        RunByPatroni.refuse(orders.store(), orders.cluster(), INSTEAD);
        return orders.change(
                found ->
                        found.filter(known -> !known.over())
                                .map(known -> known.ended(State.CANCELLED, "by " + author)));
    }
}
