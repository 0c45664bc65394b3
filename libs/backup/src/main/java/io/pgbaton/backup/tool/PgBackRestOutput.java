package io.pgbaton.backup.tool;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses the JSON output of {@code pgbackrest info}. */
final class PgBackRestOutput {

    /**
     * The status codes for a missing stanza, a stanza without data, and a stanza without backups
     * (pgBackRest, info.c).
     */
    private static final List<Integer> EMPTY = List.of(1, 2, 3);

    /**
     * The backup annotation that records whether the files were copied from the primary or a
     * standby.
     */
    static final String SOURCE = "pgbaton-source";

    static final String PRIMARY = "primary";

    private PgBackRestOutput() {}

    /**
     * Returns the backups, oldest first. Omits those from before a manual pg_upgrade, which the
     * cluster's servers cannot use. pgBackRest exits with 0 even if the repository is unreadable,
     * so the status code in the JSON is checked.
     *
     * @throws BackupException if the repository cannot be read
     */
    static List<TakenBackup> backups(String json) {
        List<TakenBackup> backups = new ArrayList<>();
        for (JsonNode stanza : stanzas(json)) {
            requireReadable(stanza);
            for (JsonNode backup : stanza.path("backup")) {
                if (isOfCurrentDatabase(backup.path("database"), stanza.path("db"))) {
                    backups.add(backup(backup));
                }
            }
        }
        return backups;
    }

    /** With a wrong encryption key, the error message in the JSON quotes binary data. */
    private static JsonNode stanzas(String json) {
        return Json.read(json.replaceAll("\\p{Cntrl}", " "), JsonNode.class);
    }

    private static void requireReadable(JsonNode stanza) {
        int code = stanza.at("/status/code").asInt();
        if (code != 0 && !EMPTY.contains(code)) {
            throw new BackupException("the repository cannot be read: " + reason(stanza));
        }
    }

    /**
     * Returns whether a backup belongs to the repository's current database. Each {@code
     * stanza-upgrade} gives the database a new id.
     */
    private static boolean isOfCurrentDatabase(JsonNode of, JsonNode databases) {
        for (JsonNode database : databases) {
            if (database.path("repo-key").equals(of.path("repo-key"))
                    && database.path("id").asInt() > of.path("id").asInt(Integer.MAX_VALUE)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the numbers of all configured repositories, regardless of their contents. */
    static List<Integer> repositories(String json) {
        List<Integer> keys = new ArrayList<>();
        for (JsonNode stanza : stanzas(json)) {
            stanza.path("repo").forEach(repository -> keys.add(repository.path("key").asInt()));
        }
        return keys;
    }

    private static String reason(JsonNode stanza) {
        String repository = stanza.at("/repo/0/status/message").asText();
        return PgBackRestErrors.explainError(
                repository.isEmpty() ? stanza.at("/status/message").asText() : repository);
    }

    private static TakenBackup backup(JsonNode backup) {
        return new TakenBackup(
                backup.path("label").asText(),
                Instant.ofEpochSecond(backup.at("/timestamp/start").asLong()),
                Instant.ofEpochSecond(backup.at("/timestamp/stop").asLong()),
                Integer.parseUnsignedInt(
                        backup.at("/archive/stop").asText("00000001").substring(0, 8), 16),
                Lsn.parse(backup.at("/lsn/stop").asText("0/0")),
                backup.at("/info/size").asLong(),
                backup.at("/info/repository/delta").asLong(),
                !backup.path("error").asBoolean(),
                backup.path("type").asText().equals("full"),
                Lsn.parse(backup.at("/lsn/start").asText("0/0")),
                backup.path("prior").isTextual() ? backup.path("prior").asText() : null);
    }

    /**
     * Returns whether all files of the newest backup, including those it references in earlier
     * backups, were copied from a primary, according to each backup's annotation.
     */
    static boolean copiedFromPrimary(String json) {
        Set<String> noted = new HashSet<>();
        Set<String> needed = new HashSet<>();
        for (JsonNode stanza : stanzas(json)) {
            for (JsonNode backup : stanza.path("backup")) {
                String label = backup.path("label").asText();
                if (backup.path("annotation").path(SOURCE).asText().equals(PRIMARY)) {
                    noted.add(label);
                }
                needed.clear();
                needed.add(label);
                backup.path("reference").forEach(other -> needed.add(other.asText()));
            }
        }
        return !needed.isEmpty() && noted.containsAll(needed);
    }

    /** Returns the files of a backup that have pages with a wrong checksum. */
    static List<String> damagedFiles(String json) {
        List<String> files = new ArrayList<>();
        for (JsonNode stanza : stanzas(json)) {
            for (JsonNode backup : stanza.path("backup")) {
                backup.path("error-list").forEach(file -> files.add(file.asText()));
            }
        }
        return files;
    }

    /** Returns the OIDs of a backup's tablespaces. */
    static Set<String> tablespaces(String json) {
        Set<String> numbers = new HashSet<>();
        for (JsonNode stanza : stanzas(json)) {
            for (JsonNode backup : stanza.path("backup")) {
                backup.path("tablespace").forEach(space -> numbers.add(space.path("oid").asText()));
            }
        }
        return numbers;
    }

    /**
     * The database that a repository currently receives WAL from, and the directory of that WAL.
     */
    record Database(String systemIdentifier, String archive) {}

    /**
     * Returns a repository's current database, or empty if the stanza has not been created.
     *
     * @throws BackupException if the repository cannot be read
     */
    static Optional<Database> currentDatabase(String json) {
        for (JsonNode stanza : stanzas(json)) {
            requireReadable(stanza);
            for (JsonNode database : stanza.path("db")) {
                if (isOfCurrentDatabase(database, stanza.path("db"))) {
                    return Optional.of(
                            new Database(
                                    database.path("system-id").asText(),
                                    archiveOf(database, stanza)));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The archive numbers its databases independently of the backups, and lists only those that
     * have WAL or are current.
     */
    private static String archiveOf(JsonNode database, JsonNode stanza) {
        String archive = database.path("version").asText() + "-" + database.path("id").asText();
        for (JsonNode listed : stanza.path("archive")) {
            if (listed.at("/database/id").equals(database.path("id"))
                    && listed.at("/database/repo-key").equals(database.path("repo-key"))) {
                archive = listed.path("id").asText();
            }
        }
        return archive;
    }
}
