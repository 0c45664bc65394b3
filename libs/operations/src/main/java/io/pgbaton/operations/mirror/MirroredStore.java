package io.pgbaton.operations.mirror;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only {@link Store} that serves keys from a {@link EtcdMirror}.
 *
 * @param queriesMembers whether {@link #members} queries etcd; if not, it returns no members
 */
record MirroredStore(EtcdMirror mirror, Store store, boolean queriesMembers) implements Store {

    @Override
    public <T> Optional<Versioned<T>> get(Key<T> key) {
        RawEntry entry = mirror.at(key.path());
        return entry == null ? Optional.empty() : Optional.of(read(entry, key.type()));
    }

    @Override
    public Snapshot list(String prefix) {
        return new Snapshot(0, mirror.entriesWithPrefix(prefix));
    }

    @Override
    public <T> Versioned<T> read(RawEntry entry, Class<T> type) {
        try {
            Versioned<T> parsed = store.read(entry, type);
            StoredValues.requireComplete(parsed.value());
            return parsed;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid value in etcd key " + entry.path() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public StoreHealth health() {
        return store.health();
    }

    @Override
    public List<StoreMember> members() {
        return queriesMembers ? store.members() : List.of();
    }

    @Override
    public OptionalLong commit(@Nullable LeaderGuard leaderGuard, List<Change<?>> changes) {
        throw onlyRead();
    }

    @Override
    public AutoCloseable watch(
            String prefix,
            long fromRevision,
            Consumer<List<KeyChange>> onChange,
            Runnable onReset) {
        throw onlyRead();
    }

    @Override
    public Lease lease(Duration ttl) {
        throw onlyRead();
    }

    /** Does nothing, because the code that opened the underlying store closes it. */
    @Override
    public void close() {}

    private static UnsupportedOperationException onlyRead() {
        return new UnsupportedOperationException("the etcd mirror is read-only");
    }
}
