package io.pgbaton.cluster.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The interface to etcd, the authoritative store of pgbaton's state. Every call has its own
 * deadline, and throws {@link StoreUnavailable} if no quorum responds in time; no decision is made
 * in that case.
 *
 * <p>Thread-safe. Calls block, so use virtual threads and never the event loop.
 */
public interface Store extends AutoCloseable {

    /**
     * Reads one key, linearizably.
     *
     * @throws IllegalArgumentException if the value cannot be parsed as the key's type
     */
    <T> Optional<Versioned<T>> get(Key<T> key);

    /** Reads all keys under a prefix, linearizably and at one revision, sorted by key. */
    Snapshot list(String prefix);

    /**
     * Writes all changes atomically.
     *
     * @param leaderGuard the decider's guard; null only for keys that are written by operators or
     *     by the key's owner (spec, hold, members, applied pools)
     * @return the new mod revision; empty if the fence or an expected revision did not match, or
     *     the lease of a change no longer exists
     * @throws StoreUnavailable if no response arrived; <em>the changes may have been applied</em>,
     *     so read them back
     */
    OptionalLong commit(@Nullable LeaderGuard leaderGuard, List<Change<?>> changes);

    /**
     * Watches a prefix, starting after a snapshot. Each call of {@code onChange} has all changes of
     * one transaction. The calls are made in order, one at a time, on an internal thread that must
     * not be blocked. A broken watch is resumed without a gap. If the history was compacted, {@code
     * onReset} is called on the same thread and the caller must list the keys again; the watch
     * itself continues. {@code onReset} is also called if etcd may have lost data. If the caller's
     * new listing confirms the loss, it must close the watch and open a new one.
     *
     * @param prefix the prefix of the keys to watch; it ends in {@code /}, or is the full path of
     *     one key
     * @param fromRevision the first revision to report, 1 or greater: the snapshot's revision plus
     *     one
     */
    AutoCloseable watch(
            String prefix, long fromRevision, Consumer<List<KeyChange>> onChange, Runnable onReset);

    /**
     * Acquires a lease and renews it every {@code ttl / 6} until it is closed or lost.
     *
     * @param ttl the time to live, in whole seconds
     */
    Lease lease(Duration ttl);

    /** Returns whether a linearizable read succeeded recently, and which endpoints responded. */
    StoreHealth health();

    /**
     * Returns the current status that each etcd member reports, with or without a quorum. Members
     * that do not respond are left out.
     */
    default List<StoreMember> members() {
        return List.of();
    }

    @Override
    void close();

    /** The keys under a prefix at one revision. */
    record Snapshot(long revision, List<RawEntry> entries) {}

    /** A key with its unparsed JSON value, which {@link #read} parses. */
    record RawEntry(String path, String json, long createRevision, long modRevision) {}

    /**
     * A change reported by a watch.
     *
     * @param json the new value; null if the key was deleted
     */
    record KeyChange(String path, @Nullable String json, long createRevision, long modRevision) {}

    /** The health of etcd: whether it has a quorum, and which members are reachable. */
    record StoreHealth(boolean quorum, List<String> reachable, List<String> unreachable) {}

    /** Parses an entry's JSON value. Unknown fields written by a newer version are ignored. */
    <T> Versioned<T> read(RawEntry entry, Class<T> type);
}
