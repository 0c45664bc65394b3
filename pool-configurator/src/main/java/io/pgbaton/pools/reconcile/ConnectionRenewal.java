package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.pools.domain.PoolUse;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@code RELOAD} and {@code RECONNECT}, and defers those that are not urgent until the pool
 * is not logging in to the server. PgBouncer counts a login that these commands interrupt as
 * failed, and rejects clients until the next login succeeds (decision 0141).
 */
final class ConnectionRenewal {

    private static final Logger LOG = Logger.getLogger(ConnectionRenewal.class);

    private final PoolIdentity identity;
    private final PoolAccess.OfPgBouncer pgbouncer;
    private final InstantSource clock;
    private final LoginParameterReset parameters;
    private final Set<String> reconnects = new TreeSet<>();
    private @Nullable LoginActivity activity;
    private @Nullable PrimaryCheck declared;

    /** The check that the include file contained when this process last reloaded PgBouncer. */
    private @Nullable PrimaryCheck loaded;

    /**
     * Initially true, because the console does not show {@code connect_query}, and a configurator
     * that wrote the include file may have stopped before reloading.
     */
    private boolean reloadDue = true;

    ConnectionRenewal(
            PoolIdentity identity, PoolAccess.OfPgBouncer pgbouncer, InstantSource clock) {
        this.identity = identity;
        this.pgbouncer = pgbouncer;
        this.clock = clock;
        this.parameters = new LoginParameterReset(clock);
    }

    /** Sets the check that the include file has to contain. */
    void declare(@Nullable PrimaryCheck check) {
        if (!Objects.equals(declared, check)) {
            declared = check;
            scheduleReload();
        }
    }

    /** Requests a reload. Requests in quick succession result in a single one. */
    void scheduleReload() {
        reloadDue = true;
        if (activity != null) {
            activity.discardSamples();
        }
    }

    void reloadNow() throws ConsoleFailure {
        pgbouncer.console().reload();
        loaded = declared;
        reloadDue = false;
        activity = null;
    }

    /** Returns whether no command is due, and none may soon become so. */
    boolean isIdle() {
        return !reloadDue && reconnects.isEmpty() && activity == null && parameters.isIdle();
    }

    /** Returns whether a command has been deferred. */
    boolean isWaiting() {
        return activity != null;
    }

    /**
     * Sends the commands that are due, if the pool's state allows it. The include file must be up
     * to date.
     *
     * @param paused whether clients are queued
     */
    void advance(boolean paused) throws ConsoleFailure, IOException {
        if (reloadDue && primaryMoved()) {
            reloadNow();
        }
        if (paused) {
            activity = null;
            return;
        }
        if (declared == null) {
            parameters.noCheckInstalled();
        } else {
            reconnects.addAll(
                    parameters.databasesToReconnect(
                            identity.spec().databases(), pgbouncer.console().pools()));
        }
        if (reloadDue || !reconnects.isEmpty()) {
            sendWhenQuiet();
        }
    }

    /** Returns whether the loaded check describes another timeline or socket than the primary's. */
    private boolean primaryMoved() {
        if (loaded == null || declared == null) {
            return false;
        }
        ServerInstance before = loaded.server();
        ServerInstance now = declared.server();
        return loaded.timeline() != declared.timeline()
                || (before != null && now != null && !before.socket().equals(now.socket()));
    }

    private void sendWhenQuiet() throws ConsoleFailure, IOException {
        if (activity == null) {
            activity = new LoginActivity(clock);
        }
        if (activity.isOverdue()) {
            LOG.warnf(
                    "timed out waiting for a moment without server logins; PgBouncer may briefly reject clients %s",
                    identity);
            send();
            return;
        }
        // Without the lock, another configurator's command could start logins after the sample.
        try (Closeable lock = pgbouncer.fragment().tryLockRenewal()) {
            if (lock != null && activity.isQuiet(sample())) {
                send();
            }
        }
    }

    /**
     * Sends only one kind of command, because the second would interrupt the logins that the first
     * causes.
     */
    private void send() throws ConsoleFailure {
        if (reloadDue) {
            reloadNow();
        } else {
            for (String database : List.copyOf(reconnects)) {
                pgbouncer.console().reconnect(database);
                reconnects.remove(database);
                LOG.infof(
                        "sent RECONNECT to clear the parameters of failed server logins %s database=%s",
                        identity, database);
            }
        }
        activity = reconnects.isEmpty() ? null : new LoginActivity(clock);
    }

    private LoginActivity.Sample sample() throws ConsoleFailure {
        List<String> databases = identity.spec().databases();
        long closing =
                pgbouncer.console().servers().stream()
                        .filter(server -> databases.contains(server.database()) && server.closing())
                        .count();
        long open = 0;
        long loggingIn = 0;
        for (PoolUse pool : pgbouncer.console().pools()) {
            if (databases.contains(pool.database())) {
                open += pool.active() + pool.spare();
                loggingIn += pool.loggingIn();
            }
        }
        return new LoginActivity.Sample(open, closing, loggingIn);
    }
}
