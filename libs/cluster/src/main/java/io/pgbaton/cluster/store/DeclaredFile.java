package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file as stored in etcd, under the key {@code spec}.
 *
 * <p>Version 0.7.0 and earlier store most files under {@code file}, with or without a reduced copy
 * under {@code spec}. They stay there until they are next replaced. Whichever key was written last
 * is the current one, and {@code file} if both were written together.
 *
 * @param spec the value of the key {@code spec}
 * @param file the value of the key {@code file}
 * @param members the nodes, if the file does not list them
 */
public record DeclaredFile(
        @Nullable Versioned<StoredSpec> spec,
        @Nullable Versioned<StoredSpec> file,
        @Nullable Versioned<PatroniMembers> members) {

    /** Reads the stored file of one cluster from etcd. */
    public static DeclaredFile of(Store store, String cluster) {
        return new DeclaredFile(
                store.get(Key.spec(cluster)).orElse(null),
                store.get(Key.file(cluster)).orElse(null),
                store.get(Key.members(cluster)).orElse(null));
    }

    /** Returns the current cluster file's text; empty if none is stored. */
    public Optional<StoredSpec> current() {
        boolean whole = file != null && (spec == null || file.modRevision() >= spec.modRevision());
        return Optional.ofNullable(whole ? file : spec).map(Versioned::value);
    }

    /**
     * Parses the current cluster file; returns empty if none is stored.
     *
     * @throws RuntimeException as {@link ClusterSpecReader#readStored} does
     */
    public Optional<ClusterSpec> read() {
        return current()
                .map(stored -> withDiscoveredMembers(ClusterSpecReader.readStored(stored.yaml())));
    }

    /**
     * Parses the current cluster file; returns empty if none is stored or this version cannot parse
     * it.
     */
    public Optional<ClusterSpec> readIfParsable() {
        try {
            return read();
        } catch (InvalidSpec | UnknownEngine e) {
            return Optional.empty();
        }
    }

    /** Adds the discovered members to a parsed cluster file that does not list its nodes. */
    ClusterSpec withDiscoveredMembers(ClusterSpec read) {
        return read.engine().discoversNodes() && members != null
                ? read.withNodes(members.value().nodes())
                : read;
    }

    /**
     * Returns the changes that replace this file with another one, which the package {@code apply}
     * has validated. Write them in one transaction and in this order, so that a watcher that
     * processes one key at a time sees either the old file or the new one.
     */
    public List<Change<?>> changesToReplaceWith(StoredSpec next, ClusterSpec read) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(Change.put(Key.spec(read.name()), Optional.ofNullable(spec), next));
        if (file != null) {
            changes.add(Change.delete(Key.file(read.name()), file));
        }
        if (members != null) {
            // Deleting the list forgets members that have disappeared. The others are written again
            // immediately.
            changes.add(Change.delete(Key.members(read.name()), members));
        }
        return changes;
    }
}
