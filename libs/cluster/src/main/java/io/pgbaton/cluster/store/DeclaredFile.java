package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.FirstReleaseFormat;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file as stored in etcd. It is normally stored under {@code spec}, where services of the
 * first release read it. A file with parts that they do not know is stored in full under {@code
 * file}; {@code spec} then has a version without those parts ({@link FirstReleaseFormat}), or is
 * absent.
 *
 * <p>The first release's {@code apply} writes only {@code spec}, so whichever key was written last
 * is the current one.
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
        Optional<String> first = FirstReleaseFormat.of(next.yaml(), read);
        boolean whole = first.filter(next.yaml()::equals).isPresent();
        List<Change<?>> changes = new ArrayList<>();
        change(
                        Key.spec(read.name()),
                        spec,
                        first.map(yaml -> new StoredSpec(yaml, next.author(), next.at()))
                                .orElse(null))
                .ifPresent(changes::add);
        change(Key.file(read.name()), file, whole ? null : next)
                .ifPresent(change -> changes.add(whole ? changes.size() : 0, change));
        if (members != null) {
            // Deleting the list forgets members that have disappeared. The others are written again
            // immediately.
            changes.add(Change.delete(Key.members(read.name()), members));
        }
        return changes;
    }

    private static Optional<Change<StoredSpec>> change(
            Key<StoredSpec> key,
            @Nullable Versioned<StoredSpec> before,
            @Nullable StoredSpec next) {
        if (before == null) {
            return Optional.ofNullable(next).map(value -> Change.create(key, value));
        }
        return Optional.of(
                next == null ? Change.delete(key, before) : Change.replace(key, before, next));
    }
}
