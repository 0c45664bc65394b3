package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A cached copy of the etcd keys under one prefix, with fenced writes. A transaction commits only
 * if the decider's key still has this decider's create revision, and each changed key still has the
 * revision that was read (I1).
 *
 * <p>A transaction may also change keys outside the prefix, conditional on the revision that the
 * caller has read.
 *
 * <p>A transaction that gets no response may still have been applied, so the keys are read back
 * before it is retried. Not thread-safe.
 */
final class FencedKeys {

    private static final int ATTEMPTS = 20;

    private final Store store;
    private final String prefix;
    private final LeaderGuard leaderGuard;
    private final StepGuard guard;
    private final Map<String, Store.RawEntry> entries = new HashMap<>();
    private final Map<String, Versioned<?>> parsed = new HashMap<>();

    FencedKeys(Store store, String prefix, LeaderGuard leaderGuard, StepGuard guard) {
        this.store = store;
        this.prefix = prefix;
        this.leaderGuard = leaderGuard;
        this.guard = guard;
    }

    /**
     * Returns an instance with the same prefix and fence and an empty cache, for use by another
     * thread.
     */
    FencedKeys emptyCopy() {
        return new FencedKeys(store, prefix, leaderGuard, guard);
    }

    /**
     * Reloads all keys at a single etcd revision. If etcd does not respond, the cache is unchanged.
     */
    void load() {
        List<Store.RawEntry> read = store.list(prefix).entries();
        entries.clear();
        read.forEach(e -> entries.put(e.path(), e));
    }

    /** Returns the fencing token, which is the create revision of the decider's key. */
    long token() {
        return leaderGuard.token();
    }

    boolean has(Key<?> key) {
        return entries.containsKey(key.path());
    }

    <T> Optional<T> value(Key<T> key) {
        return Optional.ofNullable(entries.get(key.path())).map(e -> parsed(e, key.type()));
    }

    /** Returns the values of all keys that begin with the given prefix, in no particular order. */
    <T> List<T> values(String beginning, Class<T> type) {
        return entries.values().stream()
                .filter(e -> e.path().startsWith(beginning))
                .map(e -> parsed(e, type))
                .toList();
    }

    /**
     * Returns whether the cached copy of a key is at least as new as the given one, which was read
     * elsewhere.
     */
    boolean isAtLeastAsNew(Key<?> key, @Nullable Versioned<?> theirs) {
        Store.RawEntry ours = entries.get(key.path());
        return theirs == null
                ? ours == null
                : ours != null && ours.modRevision() >= theirs.modRevision();
    }

    /**
     * Returns a change that is conditional on the key's cached revision. A null value deletes the
     * key.
     */
    <T> Change<T> change(Key<T> key, @Nullable T value) {
        Store.RawEntry known = entries.get(key.path());
        return new Change<>(key, known == null ? 0 : known.modRevision(), value, 0);
    }

    /**
     * Writes a key in its own transaction, or deletes it if the value is null.
     *
     * @param lease the lease to attach the key to, or 0 for none
     */
    <T> void put(Key<T> key, @Nullable T value, long lease) {
        if (value == null && !has(key)) {
            return;
        }
        commit(change(key, value).withLease(lease));
    }

    /**
     * Returns an entry's parsed value. Each revision is parsed only once, because values are read
     * far more often than they change.
     */
    private <T> T parsed(Store.RawEntry entry, Class<T> type) {
        Versioned<?> known = parsed.get(entry.path());
        if (known == null
                || known.modRevision() != entry.modRevision()
                || !type.isInstance(known.value())) {
            known = store.read(entry, type);
            parsed.put(entry.path(), known);
        }
        return type.cast(known.value());
    }

    /**
     * Commits all changes in one transaction, at most once.
     *
     * @throws StepGuard.LeadershipLost if too little time is left on the lease, or another writer
     *     has changed the keys or become the decider
     * @throws StoreUnavailable if etcd responded to none of the attempts
     */
    void commit(Change<?>... changes) {
        for (int attempt = 1; ; attempt++) {
            guard.check(Duration.ZERO);
            OptionalLong revision;
            try {
                revision = store.commit(leaderGuard, List.of(changes));
            } catch (StoreUnavailable e) {
                if (reloadAndCheckApplied(changes)) {
                    return;
                }
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                Wait.beforeRetry(Duration.ofMillis(20));
                continue;
            }
            if (revision.isPresent()) {
                remember(revision.getAsLong(), changes);
                return;
            }
            if (reloadAndCheckApplied(changes)) {
                return;
            }
            throw new StepGuard.LeadershipLost(
                    "etcd rejected the write to "
                            + changes[0].key().path()
                            + ": the decider or one of the keys has changed in the meantime");
        }
    }

    /**
     * Reloads the keys and returns whether they reflect the changes, to find out whether an
     * unanswered transaction was applied. Retries while the lease lasts.
     */
    private boolean reloadAndCheckApplied(Change<?>... changes) {
        while (true) {
            guard.check(Duration.ZERO);
            try {
                load();
                break;
            } catch (StoreUnavailable e) {
                Wait.beforeRetry(Duration.ofMillis(20));
            }
        }
        for (Change<?> change : changesUnderPrefix(changes)) {
            Store.RawEntry now = entries.get(change.key().path());
            boolean same =
                    change.value() == null
                            ? now == null
                            : now != null && now.json().equals(Json.write(change.value()));
            if (!same) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the changes under this prefix. Reading these back is sufficient, because a
     * transaction is atomic.
     */
    private List<Change<?>> changesUnderPrefix(Change<?>... changes) {
        return Arrays.stream(changes)
                .filter(change -> change.key().path().startsWith(prefix))
                .<Change<?>>map(change -> change)
                .toList();
    }

    private void remember(long revision, Change<?>... changes) {
        for (Change<?> change : changesUnderPrefix(changes)) {
            String path = change.key().path();
            if (change.value() == null) {
                entries.remove(path);
                continue;
            }
            Store.RawEntry old = entries.get(path);
            long created = old == null ? revision : old.createRevision();
            entries.put(
                    path, new Store.RawEntry(path, Json.write(change.value()), created, revision));
        }
    }
}
