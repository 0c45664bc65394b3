package io.pgbaton.operations.alerts;

import io.pgbaton.cluster.domain.FiringAlert;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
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
import java.util.concurrent.locks.LockSupport;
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
    private static final Duration RETRY = Duration.ofMillis(250);

    private final Store store;
    private final String cluster;
    private final @Nullable LeaderGuard fence;
    private final Consumer<Event> news;

    private final Map<Key<FiringAlert>, DesiredState> wishes = new LinkedHashMap<>();
    private final Map<String, Versioned<FiringAlert>> known = new HashMap<>();
    private boolean loaded;
    private boolean busy;
    private boolean closed;

    /** The desired state of an alert, waiting to be written to etcd. */
    private sealed interface DesiredState {

        /** The alert is firing, with the given details. */
        record Open(AlertOpened alert) implements DesiredState {}

        /**
         * The alert is not firing.
         *
         * @param told whether to publish the resolution even if etcd has no record of the alert
         */
        record Closed(AlertResolved alert, boolean told) implements DesiredState {}
    }

    /**
     * Creates the alert board of one cluster.
     *
     * @param fence the decider's guard on etcd writes; null if the caller has none
     * @param news the consumer of the events for opened and resolved alerts
     */
    public AlertBoard(
            Store store, String cluster, @Nullable LeaderGuard fence, Consumer<Event> news) {
        this.store = store;
        this.cluster = cluster;
        this.fence = fence;
        this.news = news;
    }

    /**
     * Marks an alert as firing. A change to only its text is stored, but publishes no new event.
     */
    public void open(AlertOpened alert) {
        wish(key(alert.subject(), alert.alert()), new DesiredState.Open(alert));
    }

    /** Resolves an alert that the caller knows was firing, and always publishes the resolution. */
    public void resolve(AlertResolved alert) {
        wish(key(alert.subject(), alert.alert()), new DesiredState.Closed(alert, true));
    }

    /** Marks an alert as not firing. Publishes a resolution only if the alert is stored in etcd. */
    public void clear(String subject, String alert, Instant at) {
        wish(
                key(subject, alert),
                new DesiredState.Closed(new AlertResolved(cluster, subject, alert, at), false));
    }

    private Key<FiringAlert> key(String subject, String alert) {
        return Key.alert(cluster, alert, subject);
    }

    private synchronized void wish(Key<FiringAlert> key, DesiredState wish) {
        if (closed || (loaded && !wishes.containsKey(key) && holds(key, wish))) {
            return;
        }
        // A clear() must not replace a pending resolve(), whose event is always published.
        if (!(wish instanceof DesiredState.Closed(var alert, boolean told)
                && !told
                && wishes.get(key) instanceof DesiredState.Closed)) {
            wishes.remove(key);
            wishes.put(key, wish);
        }
        if (!busy) {
            busy = true;
            Thread.ofVirtual().name("alerts-" + cluster).start(this::work);
        }
    }

    private boolean holds(Key<FiringAlert> key, DesiredState wish) {
        Versioned<FiringAlert> stands = known.get(key.path());
        return switch (wish) {
            case DesiredState.Open(AlertOpened alert) ->
                    stands != null
                            && stands.value().equals(standing(alert, stands.value().since()));
            case DesiredState.Closed(AlertResolved alert, boolean told) -> stands == null && !told;
        };
    }

    private void work() {
        for (var next = next(); next != null; next = next()) {
            try {
                if (!writeDesiredState(next.getKey(), next.getValue())) {
                    LockSupport.parkNanos(RETRY.toNanos());
                }
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot store alerts, etcd is unavailable; retrying cluster=%s cause=%s",
                        cluster, e.getMessage());
                forget();
                LockSupport.parkNanos(RETRY.toNanos());
            } catch (RuntimeException e) {
                LOG.errorf(e, "failed to store alert in etcd key=%s", next.getKey().path());
                done(next.getKey(), next.getValue());
            }
        }
    }

    private synchronized Map.@Nullable Entry<Key<FiringAlert>, DesiredState> next() {
        if (closed || wishes.isEmpty()) {
            busy = false;
            return null;
        }
        var first = wishes.entrySet().iterator().next();
        return Map.entry(first.getKey(), first.getValue());
    }

    private synchronized void done(Key<FiringAlert> key, DesiredState wish) {
        wishes.remove(key, wish);
    }

    private synchronized void forget() {
        loaded = false;
    }

    /**
     * Writes the desired state to etcd. Returns false if the write conflicted with another writer.
     */
    private boolean writeDesiredState(Key<FiringAlert> key, DesiredState wish) {
        load();
        Versioned<FiringAlert> stands;
        synchronized (this) {
            stands = known.get(key.path());
        }
        return switch (wish) {
            case DesiredState.Open open -> write(key, open, stands);
            case DesiredState.Closed over -> delete(key, over, stands);
        };
    }

    private boolean write(
            Key<FiringAlert> key, DesiredState.Open open, @Nullable Versioned<FiringAlert> stands) {
        AlertOpened alert = open.alert();
        FiringAlert next = standing(alert, stands == null ? alert.at() : stands.value().since());
        if (!commit(Change.put(key, Optional.ofNullable(stands), next))) {
            return false;
        }
        if (stands == null || !stands.value().severity().equals(alert.severity())) {
            news.accept(alert);
        }
        done(key, open);
        return true;
    }

    private boolean delete(
            Key<FiringAlert> key,
            DesiredState.Closed over,
            @Nullable Versioned<FiringAlert> stands) {
        if (stands != null && !commit(Change.delete(key, stands))) {
            return false;
        }
        if (stands != null || over.told()) {
            news.accept(over.alert());
        }
        done(key, over);
        return true;
    }

    private boolean commit(Change<FiringAlert> change) {
        var revision = store.commit(fence, List.of(change));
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

    private static FiringAlert standing(AlertOpened alert, Instant since) {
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
