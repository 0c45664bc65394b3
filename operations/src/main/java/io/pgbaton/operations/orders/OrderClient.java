package io.pgbaton.operations.orders;

import io.pgbaton.cluster.domain.Order;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Asks a service for something of one kind, and follows it to its end by what stands in the store:
 * what was done, whoever did it, and whether Kafka runs or not.
 *
 * @param cluster whose
 * @param clock stamps what is asked for
 * @param noun what is asked for, for messages
 * @param server who does it
 * @param blocks whether a known one keeps a new one from being asked for
 * @param standing what is said of such a known one
 * @param patience how long one that began is followed
 */
record OrderClient<T extends Order>(
        Store store,
        String cluster,
        InstantSource clock,
        Key<T> key,
        String noun,
        Server server,
        Predicate<T> blocks,
        Function<T, String> standing,
        Duration patience) {

    private static final long DECIDER_POLL_MILLIS = 100;

    /** A decider looks each 50 ms; a new one is elected within seconds. */
    private static final Duration UNTIL_DECIDED = Duration.ofSeconds(15);

    /**
     * Who does what is asked for, and what messages say of it.
     *
     * @param key there while it runs
     * @param untilBegun how long it may take to begin
     * @param pollMillis between two looks at what became of an order
     * @param look the command that shows what it does
     * @param history the command that shows what it did
     * @param busy why it may not have begun although it runs
     * @param missing what to do where it does not run
     */
    record Server(
            Key<Member> key,
            Duration untilBegun,
            long pollMillis,
            String look,
            String history,
            String busy,
            String missing) {}

    /**
     * One that asks the cluster's decider.
     *
     * @param advice what to do about one that stands in the way
     */
    OrderClient(
            Store store,
            String cluster,
            InstantSource clock,
            Key<T> key,
            String noun,
            String advice,
            Predicate<T> blocks,
            Duration patience) {
        this(
                store,
                cluster,
                clock,
                key,
                noun,
                new Server(
                        Key.decider(cluster),
                        UNTIL_DECIDED,
                        DECIDER_POLL_MILLIS,
                        "pgbaton status",
                        "pgbaton history",
                        "the decider is busy, see pgbaton status",
                        "no failover-coordinator decides for it, start one"),
                blocks,
                known ->
                        "a %s of %s is asked for already, by %s; look at it with pgbaton status, %s"
                                .formatted(noun, cluster, known.author(), advice),
                patience);
    }

    /** This client, following an order for so much longer. */
    OrderClient<T> waitingLonger(Duration more) {
        return new OrderClient<>(
                store, cluster, clock, key, noun, server, blocks, standing, patience.plus(more));
    }

    /** Tells one order from the next. */
    static String id() {
        return UUID.randomUUID().toString();
    }

    Instant now() {
        return clock.instant();
    }

    /**
     * Writes a new one.
     *
     * @throws OrderTrouble when another one stands there
     */
    T ask(T order) {
        Optional<Versioned<T>> before = store.get(key);
        before.map(Versioned::value)
                .filter(blocks)
                .ifPresent(
                        known -> {
                            throw new OrderTrouble(standing.apply(known));
                        });
        if (ConfirmedWrite.put(store, key, before, order).isEmpty()) {
            throw new OrderTrouble(
                    "somebody else asked for a %s of %s just now; look at it with %s"
                            .formatted(noun, cluster, server.look()));
        }
        return order;
    }

    /**
     * Takes back what stands there, or has it go on.
     *
     * @param next what is written in its place; empty: that cannot be done with it
     */
    T change(UnaryOperator<Optional<T>> next) {
        while (true) {
            Optional<Versioned<T>> found = store.get(key);
            T changed =
                    next.apply(found.map(Versioned::value))
                            .orElseThrow(
                                    () ->
                                            new OrderTrouble(
                                                    "no %s of %s waits to begin"
                                                            .formatted(noun, cluster)));
            // Whoever serves it tells each moment in the same place how far it is.
            if (ConfirmedWrite.put(store, key, found, changed).isPresent()) {
                return changed;
            }
        }
    }

    /**
     * The order at its end.
     *
     * @param progress told of it at each look after it began
     * @param cancelled the same, taken back because nobody began it
     * @param sleep waits for so many milliseconds
     * @throws OrderTrouble when it does not end in time, or another took its place
     */
    T await(T asked, Consumer<T> progress, UnaryOperator<T> cancelled, LongConsumer sleep) {
        Instant began = now();
        while (true) {
            Optional<Versioned<T>> found = look(store, key);
            if (found.isPresent()) {
                T order = found.get().value();
                if (!order.id().equals(asked.id())) {
                    throw new OrderTrouble(
                            "another %s took its place; look with %s"
                                    .formatted(noun, server.history()));
                }
                if (order.over()) {
                    return order;
                }
                if (order.tried()) {
                    progress.accept(order);
                } else if (now().isAfter(began.plus(server.untilBegun()))) {
                    throw notBegun(found.get(), cancelled);
                }
            }
            if (Duration.between(began, now()).compareTo(patience) > 0) {
                throw new OrderTrouble(
                        "the %s of %s has not ended yet, and continues; follow it with pgbaton status"
                                .formatted(noun, cluster));
            }
            sleep.accept(server.pollMillis());
        }
    }

    /** What stands under a key; empty also while the store is away. */
    static <V> Optional<Versioned<V>> look(Store store, Key<V> key) {
        try {
            return store.get(key);
        } catch (StoreUnavailable e) {
            // It may come back; the next look tells.
            return Optional.empty();
        }
    }

    /** Taken back, so that it does not begin when nobody waits for it any more. */
    private OrderTrouble notBegun(Versioned<T> waiting, UnaryOperator<T> cancelled) {
        boolean taken =
                ConfirmedWrite.commit(
                                store,
                                Change.replace(key, waiting, cancelled.apply(waiting.value())))
                        .isPresent();
        boolean runs = store.get(server.key()).isPresent();
        return new OrderTrouble(
                "the %s of %s did not begin within %d s: %s%s"
                        .formatted(
                                noun,
                                cluster,
                                server.untilBegun().toSeconds(),
                                runs ? server.busy() : server.missing(),
                                taken
                                        ? "; it is taken back"
                                        : "; it begins now: " + server.look()));
    }
}
