package io.pgbaton.cluster.store;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One write in an etcd transaction. The transaction succeeds only if the key has not changed since
 * it was read.
 *
 * @param expectedModRevision the revision that was read; 0 if the key must not exist
 * @param value the new value; null deletes the key
 * @param lease the lease to attach the key to; 0 for none
 */
public record Change<T>(Key<T> key, long expectedModRevision, @Nullable T value, long lease) {

    public static <T> Change<T> create(Key<T> key, T value) {
        return new Change<>(key, 0, value, 0);
    }

    public static <T> Change<T> replace(Key<T> key, Versioned<T> old, T value) {
        return new Change<>(key, old.modRevision(), value, 0);
    }

    /**
     * Returns a change that replaces the value that was read before, or creates the key if it was
     * absent.
     */
    public static <T> Change<T> put(Key<T> key, Optional<Versioned<T>> before, T value) {
        return new Change<>(key, before.map(Versioned::modRevision).orElse(0L), value, 0);
    }

    public static <T> Change<T> delete(Key<T> key, Versioned<T> old) {
        return new Change<>(key, old.modRevision(), null, 0);
    }

    /** Returns a copy of this change that attaches the key to a lease. */
    public Change<T> withLease(long id) {
        return new Change<>(key, expectedModRevision, value, id);
    }
}
