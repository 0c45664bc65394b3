package io.pgbaton.cluster.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes etcd keys that are not guarded by a decider's fence. If no response arrives, the write may
 * still have been applied, so the key is read back to find out.
 */
public final class ConfirmedWrite {

    private ConfirmedWrite() {}

    /**
     * Writes one key in place of the value that was read before, as {@link #commit} does.
     *
     * @return the key's new revision; empty if another writer changed the key in the meantime
     */
    public static <T> OptionalLong put(
            Store store, Key<T> key, Optional<Versioned<T>> before, T value) {
        return commit(store, Change.put(key, before, value));
    }

    /**
     * Writes one key.
     *
     * @return the key's new revision; empty if another writer changed the key in the meantime
     * @throws StoreUnavailable if it is unknown whether the key was written
     */
    public static OptionalLong commit(Store store, Change<?> change) {
        return commit(store, List.of(change));
    }

    /** Writes several keys atomically. The result is as for {@link #commit(Store, Change)}. */
    public static OptionalLong commit(Store store, List<Change<?>> changes) {
        try {
            return store.commit(null, changes);
        } catch (StoreUnavailable e) {
            // The transaction is atomic, so it is enough to read back one key.
            return written(store, changes.getFirst()).orElseThrow(() -> e);
        }
    }

    private static <T> Optional<OptionalLong> written(Store store, Change<T> change) {
        Optional<Versioned<T>> found = store.get(change.key());
        T wanted = change.value();
        if (wanted == null && found.isEmpty()) {
            return Optional.of(OptionalLong.of(change.expectedModRevision()));
        }
        return found.filter(now -> now.value().equals(wanted))
                .map(now -> OptionalLong.of(now.modRevision()));
    }
}
