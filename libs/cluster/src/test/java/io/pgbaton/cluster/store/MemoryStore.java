package io.pgbaton.cluster.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory store with etcd's semantics: one revision per transaction, guards, leases and
 * watches. Tests can inject outages, lost responses and concurrent writes.
 */
public final class MemoryStore implements Store {

    /** A fault that can be injected into a commit. */
    public enum Fault {
        NONE,
        /** The request never arrives. */
        LOST,
        /** The commit is applied, but its response is lost. */
        ANSWER_LOST,
        /** The caller gets no response, and the commit is applied only after the next read. */
        LATE
    }

    private final TreeMap<String, Entry> entries = new TreeMap<>();
    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();
    private final List<MemoryLease> leases = new ArrayList<>();
    private final Deque<Fault> faults = new ArrayDeque<>();
    private long revision = 1;
    private int applied;
    private int unreadable;
    private int readsLeft;
    private Runnable meanwhile = () -> {};
    private volatile @Nullable StoreUnavailable silence;
    private volatile boolean mute;
    private volatile List<StoreMember> members = List.of();

    /** Writes a key without any guard, as an operator or another process would. */
    public synchronized <T> MemoryStore put(Key<T> key, T value) {
        write(key.path(), Json.write(value));
        return this;
    }

    /** Deletes a key without any guard. */
    public synchronized void delete(Key<?> key) {
        write(key.path(), null);
    }

    /** Returns the value of a key; null if the key does not exist. */
    public <T> @Nullable T value(Key<T> key) {
        return get(key).map(Versioned::value).orElse(null);
    }

    /** Returns the revision of the last write. */
    public synchronized long revision() {
        return revision;
    }

    /** Returns the number of commits that were applied. */
    public synchronized int applied() {
        return applied;
    }

    /** Starts or ends an outage, during which all requests fail. */
    public void away(boolean on) {
        silence = on ? new StoreUnavailable("no quorum", null) : null;
    }

    /** Starts an outage, during which all requests fail with the given exception. */
    public void away(StoreUnavailable why) {
        silence = why;
    }

    /** Sets the status that the etcd members report from now on. */
    public void members(List<StoreMember> say) {
        members = say;
    }

    /** Injects the given faults into the next commits. Later commits work normally. */
    public synchronized void fail(Fault... next) {
        faults.addAll(List.of(next));
    }

    /** Makes the given number of listings fail without a response. */
    public synchronized void unreadable(int times) {
        unreadable = times;
    }

    /** Runs a concurrent write after the given number of further reads. */
    public synchronized void afterReads(int reads, Runnable write) {
        readsLeft = reads;
        meanwhile = write;
    }

    /** Simulates a total data loss: removes all keys and resets the revision. */
    synchronized void lose() {
        entries.clear();
        revision = 1;
    }

    /** Sets whether watch events are suppressed. */
    void mute(boolean on) {
        mute = on;
    }

    /** Calls the reset callback of every watch. */
    void reset() {
        watchers.forEach(watcher -> watcher.onReset.run());
    }

    synchronized List<MemoryLease> leases() {
        return List.copyOf(leases);
    }

    @Override
    public synchronized <T> Optional<Versioned<T>> get(Key<T> key) {
        answer();
        Optional<Versioned<T>> found =
                Optional.ofNullable(entries.get(key.path())).map(e -> read(e.raw, key.type()));
        wasRead();
        return found;
    }

    @Override
    public synchronized Snapshot list(String prefix) {
        answer();
        if (unreadable > 0) {
            unreadable--;
            throw new StoreUnavailable("the answer was lost", null);
        }
        List<RawEntry> found =
                entries.values().stream()
                        .map(Entry::raw)
                        .filter(raw -> raw.path().startsWith(prefix))
                        .toList();
        Snapshot snapshot = new Snapshot(revision, found);
        wasRead();
        return snapshot;
    }

    @Override
    public synchronized OptionalLong commit(
            @Nullable LeaderGuard leaderGuard, List<Change<?>> changes) {
        answer();
        return switch (faults.isEmpty() ? Fault.NONE : faults.remove()) {
            case NONE -> apply(leaderGuard, changes);
            case LOST -> throw new StoreUnavailable("the request was lost", null);
            case ANSWER_LOST -> {
                apply(leaderGuard, changes);
                throw new StoreUnavailable("the answer was lost", null);
            }
            case LATE -> {
                afterReads(1, () -> apply(leaderGuard, changes));
                throw new StoreUnavailable("the request is late", null);
            }
        };
    }

    @Override
    public AutoCloseable watch(
            String prefix,
            long fromRevision,
            Consumer<List<KeyChange>> onChange,
            Runnable onReset) {
        Watcher watcher = new Watcher(prefix, onChange, onReset);
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    @Override
    public synchronized Lease lease(Duration ttl) {
        answer();
        MemoryLease lease = new MemoryLease(leases.size() + 1, ttl);
        leases.add(lease);
        return lease;
    }

    @Override
    public StoreHealth health() {
        return new StoreHealth(silence == null, List.of(), List.of());
    }

    @Override
    public List<StoreMember> members() {
        return members;
    }

    /** Does nothing, so that a test can inspect the store afterward. */
    @Override
    public void close() {}

    @Override
    public <T> Versioned<T> read(RawEntry entry, Class<T> type) {
        return new Versioned<>(
                Json.read(entry.json(), type), entry.createRevision(), entry.modRevision());
    }

    private void answer() {
        StoreUnavailable why = silence;
        if (why != null) {
            throw why;
        }
    }

    private void wasRead() {
        readsLeft--;
        if (readsLeft == 0) {
            meanwhile.run();
        }
    }

    private OptionalLong apply(@Nullable LeaderGuard leaderGuard, List<Change<?>> changes) {
        boolean fenced =
                leaderGuard == null
                        || createRevision(leaderGuard.key().path()) == leaderGuard.token();
        if (!fenced || !changes.stream().allMatch(this::holds)) {
            return OptionalLong.empty();
        }
        revision++;
        applied++;
        List<KeyChange> transaction = new ArrayList<>();
        for (Change<?> change : changes) {
            Object value = change.value();
            String json = value == null ? null : Json.write(value);
            transaction.add(set(change.key().path(), json, change.lease()));
        }
        notifyWatchers(transaction);
        return OptionalLong.of(revision);
    }

    private boolean holds(Change<?> change) {
        Entry entry = entries.get(change.key().path());
        long mod = entry == null ? 0 : entry.raw.modRevision();
        boolean leaseHolds =
                change.lease() == 0
                        || leases.stream().anyMatch(l -> l.id() == change.lease() && l.held);
        return mod == change.expectedModRevision() && leaseHolds;
    }

    private long createRevision(String path) {
        Entry entry = entries.get(path);
        return entry == null ? 0 : entry.raw.createRevision();
    }

    private void write(String path, @Nullable String json) {
        revision++;
        notifyWatchers(List.of(set(path, json, 0)));
    }

    private KeyChange set(String path, @Nullable String json, long lease) {
        Entry old = entries.get(path);
        long created = old == null ? revision : old.raw.createRevision();
        if (json == null) {
            entries.remove(path);
        } else {
            entries.put(path, new Entry(new RawEntry(path, json, created, revision), lease));
        }
        return new KeyChange(path, json, json == null ? 0 : created, revision);
    }

    private void notifyWatchers(List<KeyChange> transaction) {
        for (Watcher watcher : watchers) {
            List<KeyChange> watched =
                    transaction.stream()
                            .filter(change -> change.path().startsWith(watcher.prefix))
                            .toList();
            if (!mute && !watched.isEmpty()) {
                watcher.onChange.accept(watched);
            }
        }
    }

    private record Entry(RawEntry raw, long lease) {}

    private record Watcher(String prefix, Consumer<List<KeyChange>> onChange, Runnable onReset) {}

    /** A lease that stays valid until a test makes it expire. */
    final class MemoryLease implements Lease {

        private final long id;
        private final Duration ttl;
        private final List<Runnable> actions = new CopyOnWriteArrayList<>();
        private volatile boolean held = true;

        MemoryLease(long id, Duration ttl) {
            this.id = id;
            this.ttl = ttl;
        }

        void lose() {
            end();
            actions.forEach(Runnable::run);
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public Duration remaining() {
            return held ? ttl : Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {
            actions.add(action);
        }

        @Override
        public void close() {
            end();
        }

        private void end() {
            held = false;
            synchronized (MemoryStore.this) {
                entries.values().stream()
                        .filter(entry -> entry.lease == id)
                        .map(entry -> entry.raw.path())
                        .toList()
                        .forEach(path -> write(path, null));
            }
        }
    }
}
