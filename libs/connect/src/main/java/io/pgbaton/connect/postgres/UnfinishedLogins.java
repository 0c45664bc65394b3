package io.pgbaton.connect.postgres;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps logins that took longer than their caller's timeout, so that the next caller with the same
 * parameters can resume them, or wait for their end. An abandoned login still does its TLS
 * handshake. A busy server or client would therefore have more and more concurrent logins, and
 * finish none.
 *
 * <p>A login's time is counted in ticks of its event loop, so it does not run out while that loop
 * is behind with its work (docs/decisions/0143). Thread-safe.
 */
final class UnfinishedLogins {

    private static final long TICK_MILLIS = 100;

    private final Vertx vertx;
    private final List<Attempt> parked = new ArrayList<>();

    UnfinishedLogins(Vertx vertx) {
        this.vertx = vertx;
    }

    /** One login attempt. */
    static final class Attempt {
        private final Object key;
        private final ClientTls tls;
        private final Future<PgConnection> pending;
        private final CompletableFuture<PgConnection> answer;
        private final CompletableFuture<Boolean> over = new CompletableFuture<>();
        private volatile boolean resumable = true;

        private Attempt(Object key, ClientTls tls, Future<PgConnection> pending) {
            this.key = key;
            this.tls = tls;
            this.pending = pending;
            this.answer = pending.toCompletionStage().toCompletableFuture();
            pending.onComplete(_ -> over.complete(true));
        }

        ClientTls tls() {
            return tls;
        }

        CompletableFuture<PgConnection> answer() {
            return answer;
        }

        /** Returns a future that completes when the login has ended or its time has run out. */
        CompletableFuture<Boolean> over() {
            return over;
        }

        /** Records that a caller has received the connection. */
        void finish() {
            resumable = false;
        }

        /** Returns whether the login is in progress, or has succeeded and is still connected. */
        private boolean isAlive() {
            return !answer.isDone()
                    || (!answer.isCompletedExceptionally() && PgSession.isConnected(answer.join()));
        }

        /** Abandons the login. If it still succeeds, its connection is closed. */
        private void drop() {
            pending.onSuccess(PgSession::closeForcibly);
        }
    }

    /**
     * Starts counting the time of a login. Call this on the thread that began the login, which
     * determines the event loop.
     *
     * @param key identifies the logins that can stand for each other
     * @param life how long the login can be resumed
     */
    Attempt begin(Object key, ClientTls tls, Future<PgConnection> pending, Duration life) {
        Attempt attempt = new Attempt(key, tls, pending);
        countDown(attempt, life.toMillis() / TICK_MILLIS);
        return attempt;
    }

    private void countDown(Attempt attempt, long ticks) {
        if (ticks > 0 && attempt.resumable && attempt.isAlive()) {
            vertx.setTimer(TICK_MILLIS, _ -> countDown(attempt, ticks - 1));
        } else if (expire(attempt)) {
            attempt.drop();
        }
    }

    /** Returns whether the login was parked. */
    private synchronized boolean expire(Attempt attempt) {
        attempt.resumable = false;
        attempt.over.complete(true);
        return parked.remove(attempt);
    }

    /**
     * Removes and returns an unfinished login for a key, if there is one that can still succeed. No
     * other caller receives the same login.
     */
    synchronized Optional<Attempt> take(Object key) {
        Optional<Attempt> found =
                parked.stream().filter(one -> one.key.equals(key) && one.isAlive()).findFirst();
        found.ifPresent(parked::remove);
        return found;
    }

    /**
     * Keeps a login whose caller has stopped waiting, until the next caller takes it or its time
     * runs out.
     */
    void park(Attempt attempt) {
        if (!keep(attempt)) {
            attempt.drop();
        }
    }

    /** Abandons a login that was taken. */
    void discard(Attempt attempt) {
        expire(attempt);
        attempt.drop();
    }

    private synchronized boolean keep(Attempt attempt) {
        return attempt.resumable && parked.add(attempt);
    }
}
