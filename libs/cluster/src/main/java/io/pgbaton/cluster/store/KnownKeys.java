package io.pgbaton.cluster.store;

import io.pgbaton.cluster.store.Store.KeyChange;
import io.pgbaton.cluster.store.Store.RawEntry;
import io.pgbaton.cluster.store.Store.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges listings and watch events, which may arrive in any order, into the current state of the
 * etcd keys under a prefix. A listing is complete up to its revision, and an event is applied only
 * if nothing newer is known about its key. Not thread-safe.
 */
final class KnownKeys {

    private final TreeMap<String, RawEntry> entries = new TreeMap<>();

    /** The keys deleted since the last listing, each with the revision of its deletion. */
    private final Map<String, Long> gone = new HashMap<>();

    /** The revision of the last listing. */
    private long listed;

    private long newest;

    /** Returns the highest revision that etcd is known to have reached. */
    long highestRevision() {
        return newest;
    }

    @Nullable RawEntry at(String path) {
        return entries.get(path);
    }

    List<RawEntry> below(String prefix) {
        return List.copyOf(entries.subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    /** Applies a watch event, and returns whether it was newer than the known state. */
    boolean apply(KeyChange change) {
        newest = Math.max(newest, change.modRevision());
        String path = change.path();
        if (change.modRevision() <= Math.max(listed, revision(path))) {
            return false;
        }
        String json = change.json();
        if (json == null) {
            entries.remove(path);
            gone.put(path, change.modRevision());
        } else {
            put(new RawEntry(path, json, change.createRevision(), change.modRevision()));
        }
        return true;
    }

    /**
     * Applies a listing that is consistent with the known state, and returns the resulting changes.
     */
    List<KeyChange> apply(Snapshot list) {
        List<KeyChange> changes = new ArrayList<>();
        Set<String> present = new HashSet<>();
        list.entries().forEach(entry -> present.add(entry.path()));
        for (RawEntry known : List.copyOf(entries.values())) {
            if (known.modRevision() <= list.revision() && !present.contains(known.path())) {
                entries.remove(known.path());
                changes.add(new KeyChange(known.path(), null, 0, list.revision()));
            }
        }
        for (RawEntry entry : list.entries()) {
            if (revision(entry.path()) < entry.modRevision()) {
                put(entry);
                changes.add(change(entry));
            }
        }
        gone.values().removeIf(revision -> revision <= list.revision());
        listed = list.revision();
        newest = Math.max(newest, listed);
        return changes;
    }

    /**
     * Discards the known state and applies the first listing after etcd has lost data.
     *
     * @return a deletion for each known key that the listing lacks, followed by all keys in the
     *     listing
     */
    List<KeyChange> resetTo(Snapshot list) {
        Set<String> before = new HashSet<>(entries.keySet());
        entries.clear();
        gone.clear();
        listed = 0;
        newest = 0;
        List<KeyChange> all = apply(list);
        before.removeAll(entries.keySet());
        List<KeyChange> changes = new ArrayList<>();
        before.forEach(path -> changes.add(new KeyChange(path, null, 0, list.revision())));
        changes.addAll(all);
        return changes;
    }

    /**
     * Returns whether a listing shows that etcd has lost data. It does if its revision is below the
     * one known before it was requested, or if one of its keys is inconsistent with the known
     * state. The revision alone reveals the loss only if etcd has not advanced since, and was not
     * restored with raised revisions.
     *
     * @param known the value of {@link #newest} before the listing was requested
     */
    boolean showsDataLoss(Snapshot list, long known) {
        return list.revision() < known
                || list.entries().stream().anyMatch(entry -> showsDataLoss(entry, list.revision()));
    }

    private boolean showsDataLoss(RawEntry entry, long at) {
        long known = revision(entry.path());
        if (entry.modRevision() == known) {
            return !entry.equals(entries.get(entry.path()));
        }
        return entry.modRevision() < known
                // etcd already had a newer value at the listing's revision.
                ? known <= at
                // The previous listing should have contained this value.
                : entry.modRevision() <= listed;
    }

    private void put(RawEntry entry) {
        gone.remove(entry.path());
        entries.put(entry.path(), entry);
    }

    /**
     * Returns the revision of the last known change to a key; 0 if the key is absent and was not
     * deleted since the last listing.
     */
    private long revision(String path) {
        RawEntry entry = entries.get(path);
        return entry == null ? gone.getOrDefault(path, 0L) : entry.modRevision();
    }

    private static KeyChange change(RawEntry entry) {
        return new KeyChange(
                entry.path(), entry.json(), entry.createRevision(), entry.modRevision());
    }
}
