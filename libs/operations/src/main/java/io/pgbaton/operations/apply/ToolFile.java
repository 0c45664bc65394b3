package io.pgbaton.operations.apply;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.store.Versioned;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A cluster file that a tool, such as an Ansible playbook, applies repeatedly.
 *
 * @param tool the tool's name, which becomes part of an etcd key
 * @param yaml the tool's own version of the file
 */
record ToolFile(String tool, String yaml) {

    /**
     * Returns the current cluster file merged with the changes that the tool has made since its
     * last run.
     */
    ThreeWayMerge.Merged merged(ClusterSnapshot snapshot) {
        return snapshot.declaredFile()
                .current()
                .map(StoredSpec::yaml)
                .map(now ->
                        ThreeWayMerge.of(
                                last(snapshot).map(StoredSpec::yaml).orElse(null), yaml, now))
                .orElseGet(() -> new ThreeWayMerge.Merged(yaml, List.of()));
    }

    /**
     * Returns the etcd change that records this file for the tool's next run, or empty if it is
     * already recorded.
     */
    Optional<Change<?>> changeToRecordFile(ClusterSnapshot snapshot, String author, Instant now) {
        Key<StoredSpec> key = Key.appliedBy(snapshot.cluster(), tool);
        Optional<Versioned<StoredSpec>> before = snapshot.get(key);
        if (before.filter(last -> last.value().yaml().equals(yaml)).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(Change.put(key, before, new StoredSpec(yaml, author, now)));
    }

    private Optional<StoredSpec> last(ClusterSnapshot snapshot) {
        return snapshot.get(Key.appliedBy(snapshot.cluster(), tool)).map(Versioned::value);
    }
}
