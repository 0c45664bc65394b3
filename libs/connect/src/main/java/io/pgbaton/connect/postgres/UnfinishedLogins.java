package io.pgbaton.connect.postgres;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps logins that took longer than their caller's timeout, so that the next caller with the same
 * parameters can resume them. Otherwise a busy server would receive more and more concurrent
 * logins, finish none, and run out of connections for all clients.
 */
final class UnfinishedLogins {

    private final Vertx vertx;
    private final Duration patience;
    private final Map<Object, Attempt> left = new ConcurrentHashMap<>();

    /**
     * Creates an empty set of unfinished logins.
     *
     * @param patience the total time allowed for a login, or zero to abandon a login as soon as its
     *     caller does
     */
    UnfinishedLogins(Vertx vertx, Duration patience) {
        this.vertx = vertx;
        this.patience = patience;
    }

    /**
     * One login attempt.
     *
     * @param began the start time, from {@link System#nanoTime}
     */
    record Attempt(
            ClientTls tls,
            Future<PgConnection> pending,
            CompletableFuture<PgConnection> answer,
            long began) {

        static Attempt begin(ClientTls tls, Future<PgConnection> pending) {
            return new Attempt(
                    tls,
                    pending,
                    pending.toCompletionStage().toCompletableFuture(),
                    System.nanoTime());
        }

        /** Abandons the login. If it still succeeds, its connection is closed. */
        void drop() {
            pending.onSuccess(PgSession::closeForcibly);
        }
    }

    /**
     * Removes and returns the unfinished login for a key, if there is one that can still succeed.
     * No other caller receives the same login.
     */
    Optional<Attempt> take(Object key) {
        return Optional.ofNullable(left.remove(key))
                .filter(attempt -> !attempt.answer().isCompletedExceptionally());
    }

    /**
     * Keeps a login whose caller has stopped waiting, until the next caller takes it or its time
     * runs out.
     */
    void park(Object key, Attempt attempt) {
        if (attempt.answer().isCompletedExceptionally()) {
            return;
        }
        long rest = patience.toNanos() - (System.nanoTime() - attempt.began());
        if (rest <= 0 || left.putIfAbsent(key, attempt) != null) {
            attempt.drop();
            return;
        }
        vertx.setTimer(
                Math.max(1, rest / 1_000_000),
                timer -> {
                    if (left.remove(key, attempt)) {
                        attempt.drop();
                    }
                });
    }
}
