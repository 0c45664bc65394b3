package io.pgbaton.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pgbaton keys restore}. */
@Command(
        name = "restore",
        header = "Restore pgbaton's etcd keys from a saved file.",
        description = {
            "",
            "The nodes' state may have changed since the file was saved. Failover therefore stays disabled until"
                    + " you confirm, for each cluster, that the state recorded on its nodes applies:"
                    + " pgbaton apply -f FILE --recover CLUSTER."
        },
        footer = {
            "# Restore the saved keys into an empty etcd",
            "pgbaton keys restore pgbaton-keys.json"
        })
final class KeysRestoreCommand implements Callable<Integer> {

    /**
     * The number of keys per transaction. By default, etcd allows at most 128 operations in one.
     */
    private static final int BATCH_SIZE = 100;

    private final Pgbaton root;

    @Parameters(paramLabel = "FILE", description = "A file written by pgbaton keys save.")
    private Path file = Path.of("");

    @Option(
            names = "--overwrite",
            description =
                    "Replace keys that already exist in etcd, even newer ones. Without this option, nothing is restored if any exist.")
    private boolean overwrite;

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    KeysRestoreCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        SavedKeys keys = SavedKeys.read(file);
        TreeSet<String> clusters = clusters(keys);
        try (Store store = root.store()) {
            Map<String, Long> there = new TreeMap<>();
            store.list(Key.ROOT)
                    .entries()
                    .forEach(entry -> there.put(entry.path(), entry.modRevision()));
            refuseToOverwrite(keys, there);
            write(store, changes(keys, clusters, there));
            write(store, auditChanges(store, keys));
        }
        if (root.json()) {
            root.printJson(Map.of("keys", keys.values().size(), "clusters", clusters));
            return 0;
        }
        root.out().println(keys.values().size() + " keys restored, as saved at " + keys.saved());
        clusters.forEach(cluster ->
                root.out()
                        .println(
                                "failover is disabled for "
                                        + cluster
                                        + " until you run: pgbaton apply -f FILE --recover "
                                        + cluster));
        return 0;
    }

    /**
     * Returns the saved clusters whose failovers depend on the restored keys. Patroni clusters are
     * excluded, because Patroni's own keys are authoritative.
     */
    private static TreeSet<String> clusters(SavedKeys keys) {
        TreeSet<String> clusters = new TreeSet<>();
        for (String path : keys.values().keySet()) {
            if (path.startsWith(Key.clustersPrefix())) {
                String cluster = path.substring(Key.clustersPrefix().length()).split("/", 2)[0];
                if (keys.values().containsKey(Key.topology(cluster).path())
                        && !keys.values().containsKey(Key.members(cluster).path())) {
                    clusters.add(cluster);
                }
            }
        }
        return clusters;
    }

    private void refuseToOverwrite(SavedKeys keys, Map<String, Long> there) {
        List<String> taken = keys.values().keySet().stream().filter(there::containsKey).toList();
        if (!overwrite && !taken.isEmpty()) {
            throw new CommandException(
                    "etcd already has "
                            + taken.size()
                            + " of these keys, and they may be newer; nothing was changed; to replace"
                            + " them all, use --overwrite\n  "
                            + String.join("\n  ", taken.subList(0, Math.min(5, taken.size()))));
        }
    }

    /**
     * Returns the changes to write. The {@code put-back} flags come first, so that any reader of
     * the restored keys knows that they may be outdated.
     */
    private List<Change<?>> changes(
            SavedKeys keys, TreeSet<String> clusters, Map<String, Long> there) {
        Instant now = root.external().clock().instant();
        List<Change<?>> changes = new ArrayList<>();
        for (String cluster : clusters) {
            Key<RestoredKeysFlag> key = Key.putBack(cluster);
            changes.add(change(key, new RestoredKeysFlag(author.name(), now, keys.saved()), there));
            Long decided = there.get(Key.decider(cluster).path());
            if (decided != null) {
                // The decider acts on state that it read earlier. Deleting its key starts a new
                // term.
                changes.add(new Change<>(Key.decider(cluster), decided, null, 0));
            }
        }
        keys.values()
                .forEach((path, value) ->
                        changes.add(change(new Key<>(path, JsonNode.class), value, there)));
        return changes;
    }

    /**
     * Returns the changes that record this restore, and add the saved audit entries that etcd
     * lacks.
     */
    private List<Change<?>> auditChanges(Store store, SavedKeys keys) {
        Requester requester = author.requester(reason.text());
        OperationRecord restore =
                OperationRecord.of(
                        OperationType.KEYS_RESTORE,
                        requester,
                        root.external().clock().instant(),
                        "saved=" + keys.saved());
        List<Change<?>> changes =
                new ArrayList<>(
                        new AuditLog(store, AuditLog.GLOBAL).changesToAdd(restore, requester));
        Map<String, JsonNode> missing = new TreeMap<>(keys.audit());
        SavedKeys.auditKeys(store).forEach(entry -> missing.remove(entry.path()));
        missing.forEach((path, value) ->
                changes.add(Change.create(new Key<>(path, JsonNode.class), value)));
        return changes;
    }

    private static <T> Change<T> change(Key<T> key, T value, Map<String, Long> there) {
        return new Change<>(key, there.getOrDefault(key.path(), 0L), value, 0);
    }

    private static void write(Store store, List<Change<?>> changes) {
        for (int from = 0; from < changes.size(); from += BATCH_SIZE) {
            int to = Math.min(from + BATCH_SIZE, changes.size());
            if (ConfirmedWrite.commit(store, changes.subList(from, to)).isEmpty()) {
                throw new CommandException(
                        "these keys were changed concurrently; "
                                + (from == 0 ? "nothing was restored" : from + " were restored")
                                + "; run the command again with --overwrite");
            }
        }
    }
}
