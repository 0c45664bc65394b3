package io.pgbaton.backup.tool;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedPages;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.RestoreDirectories;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.spec.PasswordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs WAL-G on this host. WAL-G accesses the repository as its configuration file specifies, and
 * copies the primary over the replication protocol, so it needs only a login there.
 */
final class WalG implements BackupTool {

    /**
     * The first version that can back up PostgreSQL 15 and later from a remote host (WAL-G release
     * notes).
     */
    private static final Runtime.Version OLDEST = Runtime.Version.parse("3.0.9");

    private static final Pattern VERSION = Pattern.compile("version v?([1-9]\\d*(?:\\.\\d+)*)");

    /** WAL-G's exit status when the requested file is not in the repository. */
    private static final int EXIT_NOT_FOUND = 74;

    /** The repository directory that holds the WAL segments. */
    private static final String WAL = "wal_005";

    private static final String DATABASE = "postgres";

    /**
     * Part of the error that PostgreSQL reports at the end of a base backup with damaged pages
     * (basebackup.c).
     */
    private static final String WRONG_CHECKSUMS = "checksum verification failure";

    /**
     * The file with the tablespace mapping, which exists next to a copy while it is being restored.
     */
    private static final String PLACES = "places.json";

    private static final Map<String, String> NO_LOGIN = Map.of();

    /** At this level WAL-G prints only results and errors. */
    private static final Map<String, String> ERRORS_ONLY = Map.of("WALG_LOG_LEVEL", "ERROR");

    /** Matches an error in WAL-G's output, which may span several lines. */
    private static final Pattern ERROR =
            Pattern.compile("(?ms)^ERROR: [\\d/]+ [\\d:.]+ (.*?)(?=^[A-Z]+: |\\z)");

    private final Backup backup;

    WalG(Backup backup) {
        this.backup = backup;
    }

    @Override
    public String program() {
        return "wal-g";
    }

    @Override
    public void check() {
        Program.Result ended = Program.run(List.of(program(), "--version"));
        if (!ended.succeeded() || isUnsupportedVersion(ended.output())) {
            throw new BackupException(
                    "this host has "
                            + (ended.succeeded() ? ended.output().strip() : "no WAL-G")
                            + "; install WAL-G "
                            + OLDEST
                            + " or later on this host and on the nodes");
        }
        RepositoryFile.require(backup);
    }

    /**
     * Returns whether the output of {@code --version} names an unsupported version. A build from a
     * branch prints no version and is accepted.
     */
    static boolean isUnsupportedVersion(String printed) {
        Matcher version = VERSION.matcher(printed);
        return version.find() && Runtime.Version.parse(version.group(1)).compareTo(OLDEST) < 0;
    }

    /** Does nothing, because a WAL-G repository needs no preparation. */
    @Override
    public void prepare(PrimaryServer primary) {}

    /**
     * Throws if the repository has backups of another database. WAL-G would mix the two, and expire
     * one database's backups in favor of the other's.
     */
    private void requireNoForeignBackups(PrimaryServer primary) {
        Set<String> others = new TreeSet<>(WalGOutput.systemIdentifiers(listed()));
        others.remove(primary.system());
        if (!others.isEmpty()) {
            throw new BackupException(
                    "the repository has backups of another database (system identifier %s, but %s has %s); configure a separate path for this cluster in %s"
                            .formatted(
                                    String.join(", ", others),
                                    primary.node(),
                                    primary.system(),
                                    backup.repository()));
        }
    }

    /**
     * Takes a full backup of the primary; a cluster file cannot request any other kind with WAL-G.
     * PostgreSQL finishes the backup once the required WAL is archived, but possibly to another
     * repository, so this method checks for it.
     */
    @Override
    public void takeBackup(
            PrimaryServer primary, @Nullable StandbyServer standby, boolean incremental) {
        requireNoForeignBackups(primary);
        Program.Result ended =
                run(
                        login(primary),
                        List.of("backup-push", "--full", "--verify"),
                        Program.Limit.WORK);
        if (ended.output().contains(WRONG_CHECKSUMS)) {
            throw new DamagedPages(primary.node() + " has damaged pages", primary.node());
        }
        if (!ended.succeeded()) {
            throw commandFailure("the backup of " + primary.node(), ended);
        }
        String first = WalGOutput.firstSegment(list().getLast());
        AtomicBoolean archived = new AtomicBoolean();
        listArchive(file -> archived.compareAndSet(false, file.name().equals(first)));
        if (!archived.get()) {
            throw new BackupException(
                    "the backup is in the repository, but its WAL (%s) is not: archive_command on %s writes to a different repository than %s"
                            .formatted(first, primary.node(), backup.repository()));
        }
    }

    @Override
    public void removeBefore(TakenBackup oldest) {
        runOrThrow(
                "expiring the backups older than " + oldest.label(),
                NO_LOGIN,
                List.of("delete", "before", "FIND_FULL", oldest.label(), "--confirm"),
                Program.Limit.WORK);
    }

    /**
     * Returns an empty list. PostgreSQL verifies each page that it sends, and fails the backup if
     * one is damaged.
     */
    @Override
    public List<String> damagedFiles(TakenBackup backup) {
        return List.of();
    }

    @Override
    public Set<String> tablespaces(TakenBackup backup) {
        return WalGOutput.tablespaces(description(backup.label()));
    }

    private String description(String label) {
        return runOrThrow(
                "reading the metadata of backup " + label,
                NO_LOGIN,
                List.of("st", "cat", WalGOutput.sentinelPath(label)));
    }

    private static Map<String, String> login(PrimaryServer primary) {
        Encryption encryption = primary.control().encryption();
        Map<String, String> login = new TreeMap<>();
        login.put("PGHOST", primary.host());
        login.put("PGPORT", Integer.toString(primary.port()));
        login.put("PGDATABASE", DATABASE);
        login.put("PGUSER", primary.control().user());
        login.put("PGPASSWORD", PasswordFile.read(primary.control().passwordFile()));
        login.put("PGSSLMODE", encryption.mode().toString());
        if (encryption.rootCert() != null) {
            login.put("PGSSLROOTCERT", encryption.rootCert().toString());
        }
        if (encryption.cert() != null && encryption.key() != null) {
            login.put("PGSSLCERT", encryption.cert().toString());
            login.put("PGSSLKEY", encryption.key().toString());
        }
        return login;
    }

    @Override
    public List<TakenBackup> list() {
        return WalGOutput.backups(listed());
    }

    private String listed() {
        return runOrThrow(
                "listing the backups", NO_LOGIN, List.of("backup-list", "--detail", "--json"));
    }

    @Override
    public Optional<String> systemIdentifier() {
        return WalGOutput.systemIdentifiers(listed()).stream().reduce((older, newer) -> newer);
    }

    @Override
    public void listArchive(Consumer<ArchivedFile> each) {
        Program.Result ended =
                Program.stream(
                        command(List.of("st", "ls", WAL)),
                        ERRORS_ONLY,
                        Program.Limit.WORK,
                        output -> ArchiveListings.readWalG(output, WAL, each));
        if (!ended.succeeded()) {
            throw commandFailure("listing the archived WAL", ended);
        }
    }

    @Override
    public String readHistory(ArchivedFile file) {
        Program.Result ended = withoutOutput("2>/dev/null", unpack(file));
        if (!ended.succeeded()) {
            throw commandFailure(
                    "reading " + file.name(), run(NO_LOGIN, unpack(file), Program.Limit.FILE));
        }
        return ended.output();
    }

    /**
     * WAL-G has the same exit status for all errors, so a file counts as damaged if it can be
     * downloaded but not unpacked.
     */
    @Override
    public boolean verifySegment(ArchivedFile file) {
        if (withoutOutput(">/dev/null", unpack(file)).succeeded()) {
            return true;
        }
        Program.Result downloaded = withoutOutput(">/dev/null", List.of("st", "cat", file.path()));
        if (!downloaded.succeeded()) {
            throw commandFailure("reading WAL segment " + file.name(), downloaded);
        }
        return withoutOutput(">/dev/null", unpack(file)).succeeded();
    }

    private static List<String> unpack(ArchivedFile file) {
        return List.of("st", "cat", "--decrypt", "--decompress", file.path());
    }

    /** Runs WAL-G with a shell redirection that discards one of its outputs. */
    private Program.Result withoutOutput(String redirection, List<String> arguments) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "\"$@\" " + redirection, "read"));
        command.addAll(command(arguments));
        return Program.run(command, ERRORS_ONLY, Program.Limit.FILE);
    }

    /**
     * Restores a backup, after deleting any earlier copy, because WAL-G cannot reuse existing
     * files. Tablespaces are remapped explicitly; otherwise PostgreSQL would use the cluster's own
     * tablespace directories.
     */
    @Override
    public void restore(String label, Path data, Path tablespaces, boolean again) {
        if (again) {
            deleteContents(data);
            deleteContents(tablespaces);
        }
        List<String> command = new ArrayList<>(List.of("backup-fetch", data.toString(), label));
        Optional<String> places = WalGOutput.restoreSpec(description(label), data, tablespaces);
        Path file = tablespaces.resolve(PLACES);
        write(file, places.orElse("{}"));
        if (places.isPresent()) {
            command.addAll(List.of("--restore-spec", file.toString()));
        }
        runOrThrow("the restore of " + label, NO_LOGIN, command, Program.Limit.WORK);
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new BackupException("cannot remove " + file + ": " + e.getMessage(), e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
            CopyOwner.chown(file);
        } catch (IOException e) {
            throw new BackupException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static void deleteContents(Path directory) {
        if (Files.exists(directory)) {
            Program.Result ended =
                    Program.run(
                            List.of(
                                    "find",
                                    directory.toString(),
                                    "-xdev",
                                    "-mindepth",
                                    "1",
                                    "!",
                                    "-name",
                                    RestoreDirectories.UNPACKING,
                                    "-delete"),
                            Map.of(),
                            Program.Limit.WORK);
            if (!ended.succeeded()) {
                throw new BackupException(
                        "cannot empty "
                                + directory
                                + ": "
                                + ended.output().strip()
                                + "; remove it manually");
            }
        }
    }

    @Override
    public boolean fetch(String file, Path data, Path to) {
        // By default WAL-G prefetches later segments, and cleans up a prefetch directory that a
        // server on this host may be using.
        Map<String, String> alone =
                Map.of("WALG_DOWNLOAD_CONCURRENCY", "1", "WALG_PREFETCH_DIR", data.toString());
        Program.Result ended =
                run(alone, List.of("wal-fetch", file, to.toString()), Program.Limit.FILE);
        if (ended.status() == EXIT_NOT_FOUND) {
            return false;
        }
        if (!ended.succeeded()) {
            throw commandFailure("fetching " + file + " from the repository", ended);
        }
        return true;
    }

    private String runOrThrow(String what, Map<String, String> environment, List<String> command) {
        return runOrThrow(what, environment, command, Program.Limit.SHORT);
    }

    private String runOrThrow(
            String what,
            Map<String, String> environment,
            List<String> command,
            Program.Limit limit) {
        Program.Result ended = run(environment, command, limit);
        if (!ended.succeeded()) {
            throw commandFailure(what, ended);
        }
        return ended.output();
    }

    private Program.Result run(
            Map<String, String> environment, List<String> command, Program.Limit limit) {
        Map<String, String> all = new TreeMap<>(environment);
        all.putAll(ERRORS_ONLY);
        return Program.run(command(command), all, limit);
    }

    private List<String> command(List<String> arguments) {
        List<String> command =
                new ArrayList<>(List.of(program(), "--config=" + backup.repository()));
        command.addAll(arguments);
        return command;
    }

    private static BackupException commandFailure(String what, Program.Result ended) {
        Matcher error = ERROR.matcher(ended.output());
        return new BackupException(
                what
                        + " failed: "
                        + (error.find()
                                ? WalGOutput.readableError(error.group(1))
                                : "WAL-G exited with status " + ended.status()));
    }
}
