package io.pgbaton.operations.alerts;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Opens and resolves one cluster's alerts in etcd, on behalf of one component that detects them. An
 * alert that is already stored is not published again, so a successor can safely repeat the same
 * calls. Callers never block: a background thread writes to etcd, retries until etcd responds, and
 * publishes the event after the write.
 *
 * <p>Thread-safe. Two instances must not use the same alert name.
 */
public final class AlertBoard implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(AlertBoard.class);
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private final Store store;
    private final String cluster;
    private final @Nullable LeaderGuard leaderGuard;
    private final Consumer<Event> events;

    private final Map<Key<FiringAlert>, DesiredState> pending = new LinkedHashMap<>();
    private final Map<String, Versioned<FiringAlert>> known = new HashMap<>();

    /**
     * The changes that need an event, and to which etcd has not responded. A retry may find such a
     * change already stored, and must still publish its event. Only the background thread uses this
     * map.
     */
    private final Map<Key<FiringAlert>, DesiredState> unconfirmed = new HashMap<>();

    private boolean loaded;
    private boolean busy;
    private boolean closed;

    /** The desired state of an alert, waiting to be written to etcd. */
    private sealed interface DesiredState {

        /** The alert is firing, with the given details. */
        record Open(AlertOpened alert) implements DesiredState {}

        /** The alert is not firing. */
        record Closed(AlertResolved alert) implements DesiredState {}
    }

    /**
     * Creates the alert board of one cluster.
     *
     * @param leaderGuard the decider's guard on etcd writes; null if the caller has none
     * @param events the consumer of the events for opened and resolved alerts
     */
    public AlertBoard(
            Store store,
            String cluster,
            @Nullable LeaderGuard leaderGuard,
            Consumer<Event> events) {
        this.store = store;
        this.cluster = cluster;
        this.leaderGuard = leaderGuard;
        this.events = events;
    }

    /**
     * Marks an alert as firing. A change to only its text is stored, but publishes no new event.
     */
    public void open(AlertOpened alert) {
        enqueue(key(alert.subject(), alert.alert()), new DesiredState.Open(alert));
    }

    /** Marks an alert as not firing. Publishes a resolution only if the alert is stored in etcd. */
    public void clear(String subject, String alert, Instant at) {
        enqueue(
                key(subject, alert),
                new DesiredState.Closed(new AlertResolved(cluster, subject, alert, at)));
    }

    private Key<FiringAlert> key(String subject, String alert) {
        return Key.alert(cluster, alert, subject);
    }

    private synchronized void enqueue(Key<FiringAlert> key, DesiredState desired) {
        if (closed || (loaded && !pending.containsKey(key) && holds(key, desired))) {
            return;
        }
        // A repeated clear() keeps the time and the position of the first.
        if (!(desired instanceof DesiredState.Closed
                && pending.get(key) instanceof DesiredState.Closed)) {
            pending.remove(key);
            pending.put(key, desired);
        }
        if (!busy) {
            busy = true;
            Thread.ofVirtual().name("alerts-" + cluster).start(this::work);
        }
    }

    private boolean holds(Key<FiringAlert> key, DesiredState desired) {
        Versioned<FiringAlert> stored = known.get(key.path());
        return switch (desired) {
            case DesiredState.Open(AlertOpened alert) ->
                    stored != null && stored.value().equals(firing(alert, stored.value().since()));
            case DesiredState.Closed _ -> stored == null;
        };
    }

    private void work() {
        for (var next = next(); next != null; next = next()) {
            try {
                if (!writeDesiredState(next.getKey(), next.getValue())) {
                    Wait.sleep(RETRY_DELAY);
                }
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot store alerts, etcd is unavailable; retrying cluster=%s cause=%s",
                        cluster, e.getMessage());
                forget();
                Wait.sleep(RETRY_DELAY);
            } catch (RuntimeException e) {
                LOG.errorf(e, "failed to store alert in etcd key=%s", next.getKey().path());
                done(next.getKey(), next.getValue());
            }
        }
    }

    private synchronized Map.@Nullable Entry<Key<FiringAlert>, DesiredState> next() {
        if (closed || pending.isEmpty()) {
            busy = false;
            return null;
        }
        var first = pending.entrySet().iterator().next();
        return Map.entry(first.getKey(), first.getValue());
    }

    private synchronized void done(Key<FiringAlert> key, DesiredState desired) {
        pending.remove(key, desired);
        unconfirmed.remove(key);
    }

    private synchronized void forget() {
        loaded = false;
    }

    /**
     * Writes the desired state to etcd. Returns false if the write conflicted with another writer.
     */
    private boolean writeDesiredState(Key<FiringAlert> key, DesiredState desired) {
        load();
        Versioned<FiringAlert> stored;
        synchronized (this) {
            stored = known.get(key.path());
        }
        return switch (desired) {
            case DesiredState.Open open -> write(key, open, stored);
            case DesiredState.Closed over -> delete(key, over, stored);
        };
    }

    private boolean write(
            Key<FiringAlert> key, DesiredState.Open open, @Nullable Versioned<FiringAlert> stored) {
        AlertOpened alert = open.alert();
        FiringAlert next = firing(alert, stored == null ? alert.at() : stored.value().since());
        boolean publish =
                stored == null
                        || !stored.value().severity().equals(alert.severity())
                        || unconfirmed.get(key) instanceof DesiredState.Open;
        try {
            if (!commit(Change.put(key, Optional.ofNullable(stored), next))) {
                return false;
            }
        } catch (StoreUnavailable e) {
            if (publish) {
                unconfirmed.put(key, open);
            }
            throw e;
        }
        if (publish) {
            events.accept(alert);
        }
        done(key, open);
        return true;
    }

    private boolean delete(
            Key<FiringAlert> key,
            DesiredState.Closed over,
            @Nullable Versioned<FiringAlert> stored) {
        try {
            if (stored != null && !commit(Change.delete(key, stored))) {
                return false;
            }
        } catch (StoreUnavailable e) {
            unconfirmed.put(key, over);
            throw e;
        }
        if (stored != null || unconfirmed.get(key) instanceof DesiredState.Closed) {
            events.accept(over.alert());
        }
        done(key, over);
        return true;
    }

    private boolean commit(Change<FiringAlert> change) {
        var revision = store.commit(leaderGuard, List.of(change));
        synchronized (this) {
            FiringAlert value = change.value();
            if (revision.isEmpty()) {
                loaded = false;
            } else if (value == null) {
                known.remove(change.key().path());
            } else {
                long written = revision.getAsLong();
                known.put(change.key().path(), new Versioned<>(value, written, written));
            }
        }
        return revision.isPresent();
    }

    private void load() {
        synchronized (this) {
            if (loaded) {
                return;
            }
        }
        Store.Snapshot snapshot = store.list(Key.alertsPrefix(cluster));
        synchronized (this) {
            known.clear();
            snapshot.entries().forEach(e -> known.put(e.path(), store.read(e, FiringAlert.class)));
            loaded = true;
        }
    }

    private static FiringAlert firing(AlertOpened alert, Instant since) {
        return new FiringAlert(
                alert.subject(),
                alert.alert(),
                alert.severity(),
                alert.text(),
                alert.runbook(),
                since);
    }

    /** Stops writing to etcd. Pending changes are left to a successor. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
