package io.pgbaton.operations.orders;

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

/** Asks a cluster's decider for planned switchovers. */
public final class SwitchoverOrders {

    private static final Duration UNTIL_ENDED = Duration.ofMinutes(2);

    private final OrderClient<SwitchoverRequest> orders;

    /**
     * @param clock stamps what is asked for
     */
    public SwitchoverOrders(Store store, String cluster, InstantSource clock) {
        this.orders =
                new OrderClient<>(
                        store,
                        cluster,
                        clock,
                        Key.switchover(cluster),
                        "switchover",
                        "take it back with pgbaton switchover --cancel",
                        known -> !known.over(),
                        UNTIL_ENDED);
    }

    /**
     * Asks for one, and does not wait for it.
     *
     * @param to who is to be primary; null: the best of those that could be
     * @param notBefore when it is to begin; null: at once
     * @param dryRun only report what stands for and against it
     * @param drain how to treat running transactions; null: as the coordinator does by default
     * @throws OrderTrouble when the cluster file has no such node, or another one is asked for
     */
    public SwitchoverRequest ask(
            String author,
            @Nullable String to,
            @Nullable Instant notBefore,
            boolean dryRun,
            SwitchoverRequest.@Nullable Drain drain) {
        DeclaredNodes.require(orders.store(), orders.cluster(), to);
        return orders.ask(
                SwitchoverRequest.ask(OrderClient.id(), author, to, notBefore, dryRun, orders.now())
                        .draining(drain));
    }

    /**
     * The request at its end; taken back where nobody begins it.
     *
     * @param progress told of it at each look after it began, with the newest journal
     * @param sleep waits for so many milliseconds
     * @throws OrderTrouble when it does not end in time, or another took its place
     */
    public SwitchoverRequest await(
            SwitchoverRequest asked,
            BiConsumer<SwitchoverRequest, Optional<Journal>> progress,
            LongConsumer sleep) {
        Key<Journal> journal = Key.recovery(orders.cluster());
        SwitchoverRequest.Drain drain = asked.drain();
        Duration draining = drain == null ? Duration.ZERO : drain.timeout().multipliedBy(2);
        return orders.waitingLonger(draining)
                .await(
                        asked,
                        request ->
                                progress.accept(
                                        request,
                                        OrderClient.look(orders.store(), journal)
                                                .map(Versioned::value)),
                        waiting ->
                                waiting.answered(
                                        SwitchoverRequest.State.CANCELLED,
                                        "nobody decided in time",
                                        null),
                        sleep);
    }

    /**
     * Takes back the one that was asked for.
     *
     * @throws OrderTrouble when none waits to begin
     */
    public SwitchoverRequest cancel(String author) {
        return orders.change(
                found ->
                        found.filter(SwitchoverRequest::waiting)
                                .map(
                                        waiting ->
                                                waiting.answered(
                                                        SwitchoverRequest.State.CANCELLED,
                                                        "taken back by " + author,
                                                        null)));
    }
}
