package io.pgbaton.backup.tool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.store.Json;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses WAL-G's output and the metadata that it stores with each backup. */
final class WalGOutput {

    /**
     * WAL-G's message when PostgreSQL aborts a backup with an error. WAL-G does not pass on the
     * error text.
     */
    private static final String ENDED = "got *pgproto3.ErrorResponse";

    /** WAL-G's message when PostgreSQL sends a warning, as it does for a wrong page checksum. */
    private static final String WARNED = "got *pgproto3.NoticeResponse";

    private WalGOutput() {}

    /** Returns a WAL-G error as one line, with added advice if the error hides the cause. */
    static String readableError(String error) {
        String line = error.strip().replaceAll("\\s+", " ") + " (WAL-G)";
        return line.contains(ENDED) || line.contains(WARNED)
                ? "PostgreSQL reported a problem during the backup; see its server log for the cause."
                        + " If pages are damaged, check the disk, run pgbaton switchover, and back up the new primary; "
                        + line
                : line;
    }

    /** Returns the backups in the output of {@code backup-list --detail --json}, oldest first. */
    static List<TakenBackup> backups(String json) {
        List<TakenBackup> backups = new ArrayList<>();
        for (JsonNode backup : json(json)) {
            backups.add(backup(backup));
        }
        backups.sort(Comparator.comparing(TakenBackup::ended));
        return backups;
    }

    /**
     * Returns the database system identifier of each backup in the output of {@code backup-list}.
     */
    static List<String> systemIdentifiers(String json) {
        List<String> systems = new ArrayList<>();
        json(json).forEach(backup -> systems.add(backup.path("system_identifier").asText()));
        return systems;
    }

    /** Returns a backup's first WAL segment, which is part of its name. */
    static String firstSegment(TakenBackup backup) {
        return backup.label().replaceFirst("^base_([0-9A-F]{24}).*$", "$1");
    }

    /** Parses the one line of JSON in WAL-G's output, skipping any warnings before it. */
    private static JsonNode json(String printed) {
        return printed.lines()
                .filter(line -> line.startsWith("[") || line.startsWith("{"))
                .findFirst()
                .map(line -> Json.read(line, JsonNode.class))
                .orElseThrow(() ->
                        new BackupException("unexpected output from WAL-G: " + printed.strip()));
    }

    private static TakenBackup backup(JsonNode backup) {
        return new TakenBackup(
                backup.path("backup_name").asText(),
                Instant.parse(backup.path("start_time").asText()),
                Instant.parse(backup.path("finish_time").asText()),
                Integer.parseUnsignedInt(backup.path("wal_file_name").asText().substring(0, 8), 16),
                new Lsn(backup.path("finish_lsn").asLong()),
                backup.path("uncompressed_size").asLong(),
                backup.path("compressed_size").asLong(),
                true,
                !backup.path("backup_name").asText().contains("_D_"),
                new Lsn(backup.path("start_lsn").asLong()),
                null);
    }

    /** Returns the repository path of a backup's sentinel file, which describes the backup. */
    static String sentinelPath(String label) {
        return "basebackups_005/" + label + "_backup_stop_sentinel.json";
    }

    /**
     * Returns the OIDs of a backup's tablespaces.
     *
     * @param description the content of the backup's sentinel file
     */
    static Set<String> tablespaces(String description) {
        Set<String> numbers = new HashSet<>();
        json(description)
                .path("Spec")
                .path("tablespaces")
                .forEach(number -> numbers.add(number.asText()));
        return numbers;
    }

    /**
     * Returns the tablespace mapping for a copy, in the format of {@code backup-fetch
     * --restore-spec}, or empty if the backup has no tablespaces.
     *
     * @param description the content of the backup's sentinel file
     */
    static Optional<String> restoreSpec(String description, Path data, Path tablespaces) {
        JsonNode original = json(description).path("Spec");
        if (!(original instanceof ObjectNode places) || places.path("tablespaces").isEmpty()) {
            return Optional.empty();
        }
        places.put("base_prefix", data.toString());
        for (JsonNode name : places.path("tablespaces")) {
            if (places.path(name.asText()) instanceof ObjectNode place) {
                place.put("loc", tablespaces.resolve(name.asText()).toString());
            }
        }
        return Optional.of(places.toString());
    }
}
