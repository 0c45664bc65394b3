package io.pgbaton.backup.tool;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedFile;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyBackupException;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.host.Program;
import io.pgbaton.cluster.spec.Backup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs pgBackRest on this host. pgBackRest accesses the repository as its configuration file
 * specifies, and the primary through the pgBackRest server on the primary's host. This class reads
 * no files of either directly.
 */
final class PgBackRest implements BackupTool {

    private static final StanzaLocks TURNS = new StanzaLocks();

    /**
     * The minor number of the first 2.x release that supports PostgreSQL 17 (pgBackRest release
     * notes).
     */
    private static final int OLDEST_MINOR = 52;

    private static final String JSON = "--output=json";
    private static final String PRIMARY_OVER_TLS = "--pg1-host-type=tls";

    private static final int EXIT_NOT_FOUND = 1;
    private static final int CONNECT_MILLIS = 5000;

    /** Matches pgBackRest's error for a file that cannot be decompressed or decrypted. */
    private static final Pattern DAMAGED = Pattern.compile("\\[(Format|Crypto)Error]");

    /** Matches pgBackRest's error for a stanza that belongs to another database. */
    private static final Pattern OTHER_DATABASE_ERROR =
            Pattern.compile("\\[028]: .* do not match the database");

    /**
     * Matches the messages that pgBackRest prints, before copying anything, if the standby is
     * unreachable or not replaying WAL (pgBackRest, db.c and db/helper.c).
     */
    private static final Pattern UNFIT =
            Pattern.compile(
                    "(?:WARN: unable to check pg2: |ERROR: \\[\\d+]: (?=.*\\bstandby\\b))(.*)");

    private static final Pattern VERSION =
            Pattern.compile("pgBackRest 2\\.(\\d+).*", Pattern.DOTALL);

    /**
     * A shell script that compares a WAL file's content with the checksum in its name. It prints
     * {@code intact} or {@code damaged}, or otherwise the reason why it cannot decide. pgBackRest
     * reports a damaged encrypted file as error 29 or 95.
     */
    private static final String COMPARE =
            """
            case $1 in
            *.gz) unpack=gzip ;;
            *.bz2) unpack=bzip2 ;;
            *.lz4) unpack=lz4 ;;
            *.zst) unpack=zstd ;;
            *) unpack= ;;
            esac
            for program in sha1sum $unpack; do
                command -v $program >/dev/null || { echo "install the program $program on the backup-scheduler's host"; exit; }
            done
            sum=${1##*-} sum=${sum%%.*}
            shift
            found=$({ fetched=$({ { "$@"; echo $? >&3; } | { ${unpack:-cat} ${unpack:+-dc} 2>/dev/null; cat >/dev/null; } | sha1sum >&4; } 3>&1)
                echo "$fetched"; } 4>&1)
            set -- $found
            case $3 in
            0) if [ "$1" = "$sum" ]; then echo intact; else echo damaged; fi ;;
            29 | 95) echo damaged ;;
            *) echo "pgBackRest error $3" ;;
            esac
            """;

    private final Backup backup;
    private final PgBackRestSettings settings;
    private final @Nullable Integer key;
    private final String repository;

    PgBackRest(Backup backup) {
        this(backup, null, "");
    }

    /**
     * Creates the tool for one repository.
     *
     * @param key the repository's number in the configuration, or null for an instance that only
     *     discovers the repositories
     */
    private PgBackRest(Backup backup, @Nullable Integer key, String repository) {
        this.backup = backup;
        this.settings = new PgBackRestSettings(backup.repository(), System.getenv());
        this.key = key;
        this.repository = repository;
    }

    @Override
    public List<BackupTool> repositories() {
        List<Integer> keys =
                PgBackRestOutput.repositories(
                        runOrThrow("listing the repositories", List.of(JSON, "info")));
        return keys.stream()
                .<BackupTool>map(
                        each -> new PgBackRest(backup, each, keys.size() == 1 ? "" : "repo" + each))
                .toList();
    }

    @Override
    public String repository() {
        return repository;
    }

    @Override
    public String program() {
        return "pgbackrest";
    }

    @Override
    public void check() {
        Program.Result ended = Program.run(List.of(program(), "version"));
        Matcher version = VERSION.matcher(ended.output().strip());
        if (!version.matches() || Integer.parseInt(version.group(1)) < OLDEST_MINOR) {
            throw new BackupException(
                    "this host has "
                            + (ended.succeeded() ? ended.output().strip() : "no pgBackRest")
                            + "; PostgreSQL 17 needs pgBackRest 2."
                            + OLDEST_MINOR
                            + " or later: install it on this host and on the nodes");
        }
        RepositoryFile.require(backup);
    }

    @Override
    public List<TakenBackup> list() {
        return PgBackRestOutput.backups(runOrThrow("listing the backups", List.of(JSON, "info")));
    }

    @Override
    public Optional<String> systemIdentifier() {
        return currentDatabase().map(PgBackRestOutput.Database::systemIdentifier);
    }

    private Optional<PgBackRestOutput.Database> currentDatabase() {
        return PgBackRestOutput.currentDatabase(
                runOrThrow("reading the stanza", List.of(JSON, "info")));
    }

    @Override
    public void listArchive(Consumer<ArchivedFile> each) {
        currentDatabase()
                .ifPresent(database ->
                        listArchive("archive/" + backup.stanza() + "/" + database.archive(), each));
    }

    private void listArchive(String directory, Consumer<ArchivedFile> each) {
        requireGood(
                "listing the archived WAL",
                Program.stream(
                        command(List.of("--recurse", JSON, "repo-ls", directory)),
                        settings.environment(),
                        Program.Limit.WORK,
                        output -> ArchiveListings.readPgBackRest(output, directory, each)));
    }

    @Override
    public String readHistory(ArchivedFile file) {
        return runOrThrow("reading " + file.name(), List.of("repo-get", file.path()));
    }

    @Override
    public boolean verifySegment(ArchivedFile file) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", COMPARE, "compare", file.path()));
        command.addAll(command(List.of("repo-get", file.path())));
        String verdict =
                Program.run(command, settings.environment(), Program.Limit.FILE).output().strip();
        return switch (verdict) {
            case "intact" -> true;
            case "damaged" -> false;
            default ->
                    throw new BackupException(
                            "WAL segment " + file.name() + " cannot be read: " + verdict);
        };
    }

    @Override
    public void prepare(PrimaryServer primary) {
        TURNS.createUnlessInUse(
                backup.stanza(),
                () ->
                        runOrThrow(
                                "creating the pgBackRest stanza",
                                arguments(primary, "stanza-create")));
    }

    @Override
    public void prepareForNewDatabase(PrimaryServer primary) {
        TURNS.createUnlessInUse(backup.stanza(), () -> makeAnew(primary));
    }

    private void makeAnew(PrimaryServer primary) {
        Program.Result ended = run(arguments(primary, "stanza-create"), Program.Limit.SHORT);
        if (OTHER_DATABASE_ERROR.matcher(ended.output()).find() && list().isEmpty()) {
            ended = run(arguments(primary, "stanza-upgrade"), Program.Limit.SHORT);
        }
        requireGood("creating the pgBackRest stanza", ended);
    }

    /**
     * Takes a backup with automatic expiry disabled, because pgBackRest would count backups with
     * damaged pages toward retention.
     */
    @Override
    public void takeBackup(
            PrimaryServer primary, @Nullable StandbyServer standby, boolean incremental) {
        TURNS.runLockingCommand(backup.stanza(), () -> copy(primary, standby, incremental));
    }

    private void copy(PrimaryServer primary, @Nullable StandbyServer standby, boolean incremental) {
        List<String> command = new ArrayList<>(PgBackRestSettings.BACKUP);
        command.addAll(
                List.of(
                        incremental ? "--type=incr" : "--type=full",
                        "--start-fast",
                        "--no-expire-auto",
                        "--annotation=%s=%s"
                                .formatted(
                                        PgBackRestOutput.SOURCE,
                                        standby == null ? PgBackRestOutput.PRIMARY : "standby")));
        if (standby != null || !incremental || !modificationTimesReliable()) {
            command.add("--delta");
        }
        if (standby == null) {
            command.add("--reset-backup-standby");
            command.addAll(arguments(primary, "backup"));
            runOrThrow("the backup of " + primary.node(), command, Program.Limit.WORK);
            return;
        }
        requireServer(standby);
        command.add("--backup-standby");
        command.addAll(
                arguments(settings.twoServerOptions(backup.stanza(), standby), primary, "backup"));
        Program.Result ended = run(command, Program.Limit.WORK);
        Matcher unfit = UNFIT.matcher(ended.output());
        if (!ended.succeeded() && unfit.find()) {
            throw new StandbyBackupException(standby.node(), unfit.group(1));
        }
        requireGood("the backup of " + standby.node(), ended);
    }

    /**
     * Fails fast if the standby's pgBackRest server is unreachable. pgBackRest itself would retry
     * for minutes.
     */
    private void requireServer(StandbyServer standby) {
        String port = settings.port(backup.stanza());
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(standby.host(), Integer.parseInt(port)), CONNECT_MILLIS);
        } catch (IOException | IllegalArgumentException e) {
            throw new StandbyBackupException(
                    standby.node(),
                    "no pgBackRest server is reachable on port " + port + " of " + standby.host());
        }
    }

    /**
     * Returns whether modification times reliably show which files are unchanged since the newest
     * backup.
     *
     * <p>pgBackRest compares the primary's modification times even when it copies a standby. Pages
     * that the primary had just written to disk may have been only in the standby's memory. The
     * backup then lacks them, and so would a later backup that considers the file unchanged. With
     * {@code --delta}, pgBackRest compares checksums instead.
     */
    private boolean modificationTimesReliable() {
        return PgBackRestOutput.copiedFromPrimary(
                runOrThrow("listing the backups", List.of(JSON, "info")));
    }

    @Override
    public void removeBefore(TakenBackup oldest) {
        long kept =
                list().stream()
                        .filter(backup -> backup.full() && !backup.ended().isBefore(oldest.ended()))
                        .count();
        List<String> command =
                new ArrayList<>(PgBackRestSettings.retentionOptions(Objects.requireNonNull(key)));
        command.addAll(List.of("--repo%d-retention-full=%d".formatted(key, kept), "expire"));
        TURNS.runLockingCommand(
                backup.stanza(),
                () ->
                        runOrThrow(
                                "expiring the backups older than " + oldest.label(),
                                command,
                                Program.Limit.WORK));
    }

    @Override
    public List<String> damagedFiles(TakenBackup backup) {
        return PgBackRestOutput.damagedFiles(description(backup));
    }

    @Override
    public Set<String> tablespaces(TakenBackup backup) {
        return PgBackRestOutput.tablespaces(description(backup));
    }

    private String description(TakenBackup backup) {
        return runOrThrow(
                "reading the metadata of backup " + backup.label(),
                List.of(JSON, "--set=" + backup.label(), "info"));
    }

    @Override
    public void restore(String label, Path data, Path tablespaces, boolean again) {
        List<String> command = new ArrayList<>(PgBackRestSettings.RESTORE);
        command.addAll(
                List.of(
                        "--set=" + label,
                        "--type=none",
                        "--pg1-path=" + data,
                        "--tablespace-map-all=" + tablespaces,
                        // A restore empties the spool directory, which a server on this host may be
                        // archiving through.
                        "--spool-path=" + data.resolve("pgbaton-spool"),
                        // With --delta, only files that differ are replaced.
                        again ? "--delta" : "--no-delta",
                        "restore"));
        runOrThrow("the restore of " + label, command, Program.Limit.WORK);
    }

    @Override
    public boolean fetch(String file, Path data, Path to) {
        List<String> command = new ArrayList<>(PgBackRestSettings.FETCH);
        command.addAll(List.of("--pg1-path=" + data, "archive-get", file, to.toString()));
        Program.Result ended = run(command, Program.Limit.FILE);
        if (ended.status() == EXIT_NOT_FOUND) {
            return false;
        }
        if (!ended.succeeded() && DAMAGED.matcher(ended.output()).find()) {
            throw new DamagedFile(file);
        }
        if (!ended.succeeded()) {
            throw PgBackRestErrors.of("fetching " + file, repository, ended);
        }
        return true;
    }

    private List<String> arguments(PrimaryServer primary, String command) {
        return arguments(settings.oneServerOptions(), primary, command);
    }

    /**
     * Returns the arguments for a command that connects to the primary.
     *
     * @param others the options for all servers other than the primary
     */
    private static List<String> arguments(
            List<String> others, PrimaryServer primary, String command) {
        List<String> arguments = new ArrayList<>(others);
        arguments.addAll(
                List.of(
                        PRIMARY_OVER_TLS,
                        "--pg1-host=" + primary.host(),
                        "--pg1-path=" + primary.data(),
                        "--pg1-port=" + primary.port(),
                        "--pg1-socket-path=" + primary.sockets(),
                        command));
        return arguments;
    }

    private String runOrThrow(String what, List<String> command) {
        return runOrThrow(what, command, Program.Limit.SHORT);
    }

    private String runOrThrow(String what, List<String> command, Program.Limit limit) {
        return requireGood(what, run(command, limit));
    }

    private String requireGood(String what, Program.Result ended) {
        if (!ended.succeeded()) {
            throw PgBackRestErrors.of(what, repository, ended);
        }
        return ended.output();
    }

    private Program.Result run(List<String> command, Program.Limit limit) {
        return Program.run(command(command), settings.environment(), limit);
    }

    private List<String> command(List<String> command) {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                program(),
                                "--stanza=" + backup.stanza(),
                                "--log-level-file=off",
                                "--log-level-stderr=off",
                                // In other commands, warnings would precede the output that is
                                // parsed.
                                command.contains(PRIMARY_OVER_TLS)
                                        ? "--log-level-console=warn"
                                        : "--log-level-console=error"));
        if (key != null) {
            all.add("--repo=" + key);
        }
        all.addAll(settings.configOptions());
        all.addAll(command);
        return all;
    }
}
