package io.pgbaton.cli.keys;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.FileText;
import io.pgbaton.cli.PrivateFile;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.AuditKeys;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of a file written by {@code keys save}: a format name, the time of saving, and the
 * etcd values.
 *
 * @param values the values by key path
 * @param audit the entries of the audit log by key path
 */
record SavedKeys(
        Instant saved, SortedMap<String, JsonNode> values, SortedMap<String, JsonNode> audit) {

    private static final String FORMAT = "pgbaton-keys-1";
    private static final List<String> AUDIT = List.of(AuditKeys.ENTRIES, AuditKeys.QUEUE);

    /** Returns the entries of the audit log, and the queue of those that are not published yet. */
    static Stream<Store.RawEntry> auditKeys(Store store) {
        return AUDIT.stream().flatMap(prefix -> store.list(prefix).entries().stream());
    }

    /** Reads the keys that {@link KeysToSave} selects, and the audit log. */
    static SavedKeys of(Store store, Instant now) {
        SortedMap<String, JsonNode> values = new TreeMap<>();
        store.list(Key.ROOT).entries().stream()
                .filter(entry -> KeysToSave.is(entry.path()))
                .forEach(entry -> values.put(entry.path(), tree(entry.json())));
        SortedMap<String, JsonNode> audit = new TreeMap<>();
        auditKeys(store)
                .forEach(entry ->
                        audit.put(
                                entry.path(),
                                Json.readOr(
                                        entry.json(),
                                        JsonNode.class,
                                        Json.mapper().createObjectNode())));
        return new SavedKeys(now, values, audit);
    }

    /** Writes the keys to a new file that only its owner can read. */
    void write(Path file) {
        ObjectNode root = Json.mapper().createObjectNode();
        root.put("format", FORMAT).put("saved", saved.toString());
        root.putObject("keys").setAll(values);
        root.putObject("audit").setAll(audit);
        PrivateFile.create(file, root.toPrettyString() + "\n");
    }

    /** Reads a file and validates all of it, so that nothing is restored from an invalid file. */
    static SavedKeys read(Path file) {
        JsonNode root;
        try {
            root = tree(FileText.of(file, "specify a file written by pgbaton keys save"));
        } catch (IllegalArgumentException e) {
            throw new CommandException("cannot read " + file + ": " + e.getMessage(), e);
        }
        if (!root.path("format").asText().equals(FORMAT)) {
            throw new CommandException(
                    file + " was not written by this version's pgbaton keys save");
        }
        SortedMap<String, JsonNode> values = new TreeMap<>();
        root.path("keys").properties().forEach(e -> values.put(e.getKey(), e.getValue()));
        SortedMap<String, JsonNode> audit = new TreeMap<>();
        root.path("audit").properties().forEach(e -> audit.put(e.getKey(), e.getValue()));
        Stream.concat(
                        values.keySet().stream().filter(path -> !KeysToSave.is(path)),
                        audit.keySet().stream()
                                .filter(path -> AUDIT.stream().noneMatch(path::startsWith)))
                .findFirst()
                .ifPresent(path -> {
                    throw new CommandException(
                            file + " contains a key that pgbaton keys save never writes: " + path);
                });
        try {
            return new SavedKeys(Instant.parse(root.path("saved").asText()), values, audit);
        } catch (DateTimeException e) {
            throw new CommandException(file + " has no valid time in its saved field", e);
        }
    }

    private static JsonNode tree(String json) {
        try {
            return Json.mapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        }
    }
}
