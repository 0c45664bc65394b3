package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditKeys.Queued;
import io.pgbaton.operations.audit.AuditKeys.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Writes and reads the audit log of one cluster in etcd. Thread-safe. */
public final class AuditLog {

    /**
     * The name of the log for operations that belong to no cluster. No cluster can have this name.
     */
    public static final String GLOBAL = "_global";

    /** The number of entries that are kept in each log. */
    static final int RETAINED = 1000;

    /**
     * The number of entries that are kept in addition, for each group that a pipeline may repeat.
     */
    static final int RETAINED_WITHOUT_CHANGE = 100;

    /** Each entry takes up to two deletions, and etcd allows 128 operations in a transaction. */
    private static final int DELETE_BATCH_SIZE = 50;

    private static final Logger LOG = Logger.getLogger(AuditLog.class);

    private final Store store;
    private final String cluster;

    public AuditLog(Store store, String cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /** Returns the changes that add a finished operation, for the transaction that performs it. */
    public List<Change<?>> changesToAdd(OperationRecord finished, Requester requester) {
        return changes(new Stored(finished, null, requester.fingerprint()));
    }

    /** Stores a finished operation atomically with its changes, and returns false on a conflict. */
    public boolean commit(
            OperationRecord finished, Requester requester, List<? extends Change<?>> changes) {
        return commit(changesToAdd(finished, requester), changes);
    }

    /**
     * Stores an operation atomically with the request from which it gets its result.
     *
     * @return the pending operation; empty on a conflict
     */
    public <T extends OperatorRequest> Optional<OperationRecord> submit(
            OperationRecord operation,
            Requester requester,
            Key<T> key,
            Optional<Versioned<T>> before,
            T request) {
        // The result of the previous request would be lost otherwise.
        before.filter(old -> old.value().hasEnded())
                .ifPresent(old -> storeResult(old.value().id()));
        OperationRecord pending = RequestResults.update(operation, request);
        return commit(
                        changes(new Stored(pending, request.id(), requester.fingerprint())),
                        List.of(Change.put(key, before, request)))
                ? Optional.of(pending)
                : Optional.empty();
    }

    /** The entry comes first, because after a lost response only the first key is read back. */
    private boolean commit(List<Change<?>> entry, List<? extends Change<?>> changes) {
        List<Change<?>> all = new ArrayList<>(entry);
        all.addAll(changes);
        return ConfirmedWrite.commit(store, all).isPresent();
    }

    private List<Change<?>> changes(Stored entry) {
        String id = entry.operation().id();
        return List.of(
                Change.create(AuditKeys.entry(cluster, id), entry),
                Change.create(AuditKeys.queued(cluster, id), new Queued(cluster, id)));
    }

    /** Returns an operation in its current state; empty if it is not in the log. */
    public Optional<OperationRecord> find(String id) {
        return store.get(AuditKeys.entry(cluster, id)).map(found -> current(found.value()));
    }

    /**
     * Returns the {@link Requester#fingerprint} of an operation; empty if it is not in the log, or
     * has none.
     */
    public Optional<String> fingerprint(String id) {
        return store.get(AuditKeys.entry(cluster, id)).map(found -> found.value().fingerprint());
    }

    /**
     * Returns the newest entries since a time, oldest first, without dry runs and without details.
     */
    public List<OperationRecord> list(Instant since, int limit) {
        List<Stored> matching =
                stored().stream()
                        .map(Versioned::value)
                        .filter(entry ->
                                !entry.operation().dryRun()
                                        && !entry.operation().time().isBefore(since))
                        .toList();
        return matching.stream()
                .skip(Math.max(0, matching.size() - limit))
                .map(entry -> current(entry).withDetails(null))
                .toList();
    }

    /**
     * Copies the result of a request to its entry.
     *
     * @return the stored operation, which may still be pending; empty if it is not in the log
     */
    public Optional<OperationRecord> storeResult(String id) {
        Key<Stored> key = AuditKeys.entry(cluster, id);
        return store.get(key)
                .map(found -> {
                    Stored old = found.value();
                    OperationRecord now = current(old);
                    Change<Stored> change =
                            Change.replace(
                                    key,
                                    found,
                                    new Stored(now, old.requestId(), old.fingerprint()));
                    boolean written =
                            !old.operation().hasEnded()
                                    && now.hasEnded()
                                    && store.commit(null, List.of(change)).isPresent();
                    return written ? now : old.operation();
                });
    }

    private OperationRecord current(Stored entry) {
        OperationRecord operation = entry.operation();
        Optional<Key<? extends OperatorRequest>> key =
                OperationType.labeled(operation.type()).flatMap(type -> type.requestKey(cluster));
        if (operation.hasEnded() || key.isEmpty()) {
            return operation;
        }
        Optional<? extends OperatorRequest> request = store.get(key.get()).map(Versioned::value);
        if (request.isPresent() && request.get().id().equals(entry.requestId())) {
            return RequestResults.update(operation, request.get());
        }
        // The writer that replaced the request may have stored the result after the entry was read.
        return store.get(AuditKeys.entry(cluster, operation.id()))
                .map(found -> found.value().operation())
                .filter(OperationRecord::hasEnded)
                .orElseGet(() ->
                        operation.withResult(
                                OperationResult.UNKNOWN,
                                "the request was replaced before its result was recorded"));
    }

    /** Removes an entry from the queue of entries to publish. */
    public void dequeue(String id) {
        dequeuing(id).forEach(deletion -> store.commit(null, List.of(deletion)));
    }

    private Stream<Change<?>> dequeuing(String id) {
        Key<Queued> key = AuditKeys.queued(cluster, id);
        return store.get(key).stream().map(found -> Change.delete(key, found));
    }

    /**
     * Deletes the oldest finished entries that exceed the retention, at most one batch per call.
     */
    public void trim() {
        Map<Retention, List<Versioned<Stored>>> byEffect =
                stored().stream()
                        .filter(entry -> entry.value().operation().hasEnded())
                        .collect(
                                Collectors.groupingBy(
                                        entry -> Retention.of(entry.value().operation())));
        List<Change<?>> deletions = new ArrayList<>();
        byEffect.entrySet().stream()
                .flatMap(group ->
                        group.getValue().stream()
                                .limit(
                                        Math.max(
                                                0,
                                                group.getValue().size() - group.getKey().limit())))
                .limit(DELETE_BATCH_SIZE)
                .forEach(old -> {
                    String id = old.value().operation().id();
                    deletions.add(Change.delete(AuditKeys.entry(cluster, id), old));
                    dequeuing(id).forEach(deletions::add);
                });
        if (!deletions.isEmpty()) {
            store.commit(null, deletions);
        }
    }

    /** The groups of entries that are counted separately. */
    private enum Retention {
        OPERATIONS,
        NO_EFFECT,
        REFUSED_FILES;

        static Retention of(OperationRecord operation) {
            if (operation.dryRun() || operation.result() == OperationResult.UNCHANGED) {
                return NO_EFFECT;
            }
            return operation.is(OperationType.APPLY)
                            && operation.result() == OperationResult.REFUSED
                    ? REFUSED_FILES
                    : OPERATIONS;
        }

        int limit() {
            return this == OPERATIONS ? RETAINED : RETAINED_WITHOUT_CHANGE;
        }
    }

    private List<Versioned<Stored>> stored() {
        List<Versioned<Stored>> entries = new ArrayList<>();
        for (Store.RawEntry raw : store.list(AuditKeys.entry(cluster, "").path()).entries()) {
            try {
                entries.add(store.read(raw, Stored.class));
            } catch (IllegalArgumentException e) {
                LOG.warnf("skipping an unreadable audit entry key=%s", raw.path());
            }
        }
        entries.sort(
                Comparator.<Versioned<Stored>, Instant>comparing(
                                entry -> entry.value().operation().time())
                        .thenComparingLong(Versioned::createRevision));
        return entries;
    }
}
