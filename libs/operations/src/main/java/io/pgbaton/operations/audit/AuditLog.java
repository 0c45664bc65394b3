package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.AuditEntry;
import io.pgbaton.cluster.domain.AuditEntry.Result;
import io.pgbaton.cluster.domain.OperatorRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Writes and reads the audit log of one cluster in etcd. Thread-safe. */
public final class AuditLog {
    /** The number of entries that are kept for each cluster. */
    static final int RETAINED = 1000;

    /** The most deletions in one transaction; etcd allows 128 operations by default. */
    private static final int DELETIONS = 100;

    private static final System.Logger LOG = System.getLogger(AuditLog.class.getName());

    private final Store store;
    private final String cluster;

    public AuditLog(Store store, String cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    /**
     * Stores a new entry atomically with the changes, and returns false if one of them conflicts.
     */
    public boolean record(AuditEntry entry, List<Change<?>> changes) {
        List<Change<?>> all = new ArrayList<>(changes);
        all.add(Change.create(Key.audit(cluster, entry.id()), entry));
        if (ConfirmedWrite.commit(store, all).isEmpty()) {
            return false;
        }
        trim();
        return true;
    }

    /**
     * Stores a request atomically with its entry, if it needs one, and returns false on a conflict.
     */
    public <T extends OperatorRequest> boolean submit(
            Key<T> key, Optional<Versioned<T>> before, T request) {
        before.ifPresent(previous -> recordResult(key, previous.value()));
        Change<T> change = Change.put(key, before, request);
        return RequestEntries.of(key, request)
                .map(entry -> record(entry, List.of(change)))
                .orElseGet(() -> ConfirmedWrite.commit(store, change).isPresent());
    }

    /** Copies the result of a request that has ended to its entry. A failure is only logged. */
    public void recordResult(Key<?> key, OperatorRequest request) {
        Optional<AuditEntry> ended = RequestEntries.of(key, request);
        if (ended.isEmpty() || !request.hasEnded()) {
            return;
        }
        Key<AuditEntry> entry = Key.audit(cluster, request.id());
        try {
            Optional<Versioned<AuditEntry>> stored = store.get(entry);
            if (stored.isPresent() && stored.get().value().result() == Result.PENDING) {
                store.commit(null, List.of(Change.replace(entry, stored.get(), ended.get())));
            }
        } catch (StoreUnavailable | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.WARNING, "audit result not recorded key={0}", entry.path());
        }
    }

    /**
     * Returns the entries, oldest first. A pending entry shows the current state of its request.
     */
    public List<AuditEntry> entries() {
        return stored().stream()
                .map(Versioned::value)
                .map(entry -> entry.result() == Result.PENDING ? current(entry) : entry)
                .toList();
    }

    private AuditEntry current(AuditEntry pending) {
        return RequestEntries.keys(cluster).stream()
                .filter(key -> key.path().endsWith("/" + pending.operation()))
                .flatMap(
                        key ->
                                store
                                        .get(key)
                                        .flatMap(found -> RequestEntries.of(key, found.value()))
                                        .stream())
                .filter(entry -> entry.id().equals(pending.id()))
                .findFirst()
                .orElseGet(() -> pending.withResult(Result.UNKNOWN, null));
    }

    private List<Versioned<AuditEntry>> stored() {
        List<Versioned<AuditEntry>> entries = new ArrayList<>();
        for (Store.RawEntry raw :
                store.list(Key.auditPrefix(cluster)).entries().stream()
                        .sorted(Comparator.comparingLong(Store.RawEntry::createRevision))
                        .toList()) {
            try {
                entries.add(store.read(raw, AuditEntry.class));
            } catch (IllegalArgumentException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "audit entry is unreadable key={0}",
                        raw.path());
            }
        }
        entries.sort(Comparator.comparing(entry -> entry.value().time()));
        return entries;
    }

    private void trim() {
        try {
            List<Versioned<AuditEntry>> entries = stored();
            List<Change<?>> deletions =
                    entries.stream()
                            .limit(Math.clamp(entries.size() - (long) RETAINED, 0, DELETIONS))
                            .<Change<?>>map(
                                    old -> Change.delete(Key.audit(cluster, old.value().id()), old))
                            .toList();
            if (!deletions.isEmpty()) {
                store.commit(null, deletions);
            }
        } catch (StoreUnavailable e) {
            LOG.log(System.Logger.Level.WARNING, "audit log not trimmed cluster={0}", cluster);
        }
    }
}
