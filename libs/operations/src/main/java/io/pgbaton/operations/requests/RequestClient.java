package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.OperatorRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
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
 * Submits one kind of request to a service through etcd, and polls etcd until the request ends. The
 * result is therefore available whichever instance handles the request, and whether or not Kafka is
 * running.
 *
 * @param cluster the cluster's name
 * @param clock the source of the requests' timestamps
 * @param noun the name of the operation in messages
 * @param server the service that handles the requests
 * @param blocks tests whether an existing request prevents a new one
 * @param standing builds the error message for such an existing request
 * @param patience how long to wait for a request to end
 */
record RequestClient<T extends OperatorRequest>(
        Store store,
        String cluster,
        InstantSource clock,
        Key<T> key,
        String noun,
        HandlerInfo server,
        Predicate<T> blocks,
        Function<T, String> standing,
        Duration patience) {

    private static final long DECIDER_POLL_MILLIS = 100;

    /**
     * How long to wait for a decider to start a request. A decider polls every 50 ms, and a new one
     * is elected within seconds.
     */
    private static final Duration UNTIL_DECIDED = Duration.ofSeconds(15);

    /**
     * The service that handles requests, and the texts that describe it in messages.
     *
     * @param key an etcd key that exists while the service is running
     * @param untilBegun how long the service may take to start a request
     * @param pollMillis the interval between two polls of a request's state
     * @param look the command that shows the service's current activity
     * @param history the command that shows its past activity
     * @param busy why a running service may not have started the request
     * @param missing what to do if the service is not running
     */
    record HandlerInfo(
            Key<Member> key,
            Duration untilBegun,
            long pollMillis,
            String look,
            String history,
            String busy,
            String missing) {}

    /**
     * Creates a client for requests to the cluster's decider.
     *
     * @param advice what to do about an existing request that blocks a new one
     */
    RequestClient(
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
                new HandlerInfo(
                        Key.decider(cluster),
                        UNTIL_DECIDED,
                        DECIDER_POLL_MILLIS,
                        "pgbaton status",
                        "pgbaton history",
                        "the coordinator is busy, see pgbaton status",
                        "no failover-coordinator is managing this cluster, so start one"),
                blocks,
                known ->
                        "a %s of %s was already requested by %s; check it with pgbaton status, %s"
                                .formatted(noun, cluster, known.author(), advice),
                patience);
    }

    /** Returns a copy of this client whose timeout is longer by the given duration. */
    RequestClient<T> withExtraTimeout(Duration more) {
        return new RequestClient<>(
                store, cluster, clock, key, noun, server, blocks, standing, patience.plus(more));
    }

    /** Returns a new unique request id. */
    static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    Instant now() {
        return clock.instant();
    }

    /**
     * Stores a new request in etcd.
     *
     * @throws RequestFailedException if another request blocks it, or was stored concurrently
     */
    T submit(T order) {
        Optional<Versioned<T>> before = store.get(key);
        before.map(Versioned::value)
                .filter(blocks)
                .ifPresent(
                        known -> {
                            throw new RequestFailedException(standing.apply(known));
                        });
        if (!new AuditLog(store, cluster).submit(key, before, order)) {
            throw new RequestFailedException(
                    "another %s of %s was requested at the same time; check it with %s"
                            .formatted(noun, cluster, server.look()));
        }
        return order;
    }

    /**
     * Updates the stored request, for example to cancel or continue it.
     *
     * @param next computes the replacement; returns empty if the change does not apply to the
     *     stored request
     */
    T change(UnaryOperator<Optional<T>> next) {
        while (true) {
            Optional<Versioned<T>> found = store.get(key);
            T changed =
                    next.apply(found.map(Versioned::value))
                            .orElseThrow(
                                    () ->
                                            new RequestFailedException(
                                                    "no %s of %s is pending"
                                                            .formatted(noun, cluster)));
            // Retry on conflict: the service keeps writing its progress to the same key.
            if (ConfirmedWrite.put(store, key, found, changed).isPresent()) {
                return changed;
            }
        }
    }

    /**
     * Polls etcd until the request ends, and returns its final state.
     *
     * @param progress called at each poll after the request has started
     * @param cancelled returns the canceled form of a request that no service has started
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the request does not end in time, or another request
     *     replaces it
     */
    T await(T asked, Consumer<T> progress, UnaryOperator<T> cancelled, LongConsumer sleep) {
        Instant began = now();
        while (true) {
            Optional<Versioned<T>> found = look(store, key);
            if (found.isPresent()) {
                T order = found.get().value();
                if (!order.id().equals(asked.id())) {
                    throw new RequestFailedException(
                            "the request was replaced by another %s; see %s"
                                    .formatted(noun, server.history()));
                }
                if (order.hasEnded()) {
                    new AuditLog(store, cluster).recordResult(key, order);
                    return order;
                }
                if (order.wasStarted()) {
                    progress.accept(order);
                } else if (now().isAfter(began.plus(server.untilBegun()))) {
                    throw cancelUnstarted(found.get(), cancelled);
                }
            }
            if (Duration.between(began, now()).compareTo(patience) > 0) {
                throw new RequestFailedException(
                        "the %s of %s is still running; monitor it with pgbaton status"
                                .formatted(noun, cluster));
            }
            sleep.accept(server.pollMillis());
        }
    }

    /** Reads a key, and returns empty if it does not exist or etcd is unavailable. */
    static <V> Optional<Versioned<V>> look(Store store, Key<V> key) {
        try {
            return store.get(key);
        } catch (StoreUnavailable e) {
            // etcd may be available again at the next poll.
            return Optional.empty();
        }
    }

    /**
     * Cancels a request that did not start in time, so that it cannot start after the caller has
     * stopped waiting. Returns the exception to throw.
     */
    private RequestFailedException cancelUnstarted(
            Versioned<T> waiting, UnaryOperator<T> cancelled) {
        boolean taken =
                ConfirmedWrite.commit(
                                store,
                                Change.replace(key, waiting, cancelled.apply(waiting.value())))
                        .isPresent();
        boolean runs = store.get(server.key()).isPresent();
        return new RequestFailedException(
                "the %s of %s did not start within %d s: %s%s"
                        .formatted(
                                noun,
                                cluster,
                                server.untilBegun().toSeconds(),
                                runs ? server.busy() : server.missing(),
                                taken
                                        ? "; the request was canceled"
                                        : "; it is starting now, see " + server.look()));
    }
}
