package io.pgbaton.node;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.process.Subprocess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs PostgreSQL's programs, such as {@code pg_rewind} and {@code pg_basebackup}, and waits for
 * them. Output that is meant for the user goes to this process's standard output.
 */
final class PostgresTools {

    static final int BACKUPS = 3;

    private static final String TIMEOUTS =
            " connect_timeout=5 keepalives_idle=10 keepalives_interval=10 keepalives_count=3 tcp_user_timeout=60000";

    /**
     * Matches the progress lines of pg_basebackup and pg_rewind in any locale: {@code 123/456 kB
     * (26%), 0/1 tablespace}.
     */
    private static final Pattern COPIED = Pattern.compile("\\s*\\d+/\\d+ .*\\((\\d+)%\\).*");

    /** How long to wait for the remaining output of pg_basebackup after it has exited. */
    private static final Duration OUTPUT_DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final @Nullable Path directory;
    private volatile @Nullable Integer copied;
    private volatile boolean stopped;
    private volatile String activity = "preparing";

    /**
     * @param directory the directory of the programs; null to find them on the PATH
     */
    PostgresTools(@Nullable Path directory) {
        this.directory = directory;
    }

    /**
     * Returns whether the source accepts both ordinary and replication connections from the
     * replication role, as needed to rewind to it or clone it.
     */
    boolean acceptsReplicationRole(ClusterSpec.Node source, ClusterSpec spec) {
        String connection = connection(spec, source);
        return runQuietly(
                        List.of(
                                program("psql"),
                                "--no-psqlrc",
                                "--command=select 1",
                                connection + " dbname=postgres"))
                && systemIdentifier(source, spec).isPresent();
    }

    /** Returns the source's system identifier, or empty if a replication connection to it fails. */
    Optional<String> systemIdentifier(ClusterSpec.Node source, ClusterSpec spec) {
        return identifySystem(source, spec, 0);
    }

    /**
     * Returns the current timeline of a primary or standby, or empty if a replication connection to
     * it fails.
     */
    Optional<String> timeline(ClusterSpec.Node source, ClusterSpec spec) {
        return identifySystem(source, spec, 1);
    }

    private Optional<String> identifySystem(ClusterSpec.Node source, ClusterSpec spec, int column) {
        List<String> command =
                List.of(
                        program("psql"),
                        "--no-psqlrc",
                        "--no-align",
                        "--tuples-only",
                        "--command=IDENTIFY_SYSTEM",
                        connection(spec, source) + " dbname=postgres replication=true");
        return runForOutput(command)
                .flatMap(row -> Stream.of(row.split("\\|", -1)).skip(column).findFirst())
                .map(String::strip);
    }

    /**
     * Runs a query on a node as the replication role. Returns the output with columns separated by
     * {@code |}, or empty on failure.
     */
    Optional<String> select(String sql, ClusterSpec.Node node, ClusterSpec spec) {
        return runForOutput(psql(sql, connectionWithoutTimeouts(spec, node)));
    }

    /**
     * Runs a query like {@link #select(String, ClusterSpec.Node, ClusterSpec)}, on the server that
     * a connection string names. The query fails after the time limit, because TCP timeouts do not
     * detect a server process that hangs.
     */
    Optional<String> select(String sql, String conninfo, Duration limit) {
        return runForOutput(psql(sql, conninfo), limit);
    }

    private List<String> psql(String sql, String conninfo) {
        return List.of(
                program("psql"),
                "--no-psqlrc",
                "--no-align",
                "--tuples-only",
                "--command=" + sql,
                "--dbname=" + conninfo + TIMEOUTS + " dbname=postgres");
    }

    /**
     * Copies a data directory, following symbolic links, and syncs the copy to disk. Uses reflinks
     * to save space if the file system supports them.
     */
    boolean copy(Path data, Path to) {
        return run(
                        List.of(
                                "cp",
                                "-R",
                                "-L",
                                "-p",
                                "--reflink=auto",
                                data.toString(),
                                to.toString()))
                && run(List.of("sync", "-f", to.toString()));
    }

    /**
     * Drops and recreates a standby's replication slot on the source. The old slot may be
     * invalidated ({@code lost}), which is permanent and would make it useless for the new clone
     * too.
     *
     * @param reserve whether it retains WAL from the last checkpoint on, and not only from its
     *     first use
     * @return whether the new slot was created
     */
    boolean recreateSlot(String slot, boolean reserve, ClusterSpec.Node source, ClusterSpec spec) {
        return runQuietly(
                List.of(
                        program("psql"),
                        "--no-psqlrc",
                        "--command=DROP_REPLICATION_SLOT " + slot,
                        "--command=CREATE_REPLICATION_SLOT "
                                + slot
                                + " PHYSICAL"
                                + (reserve ? " RESERVE_WAL" : ""),
                        connection(spec, source) + " dbname=postgres replication=true"));
    }

    /**
     * Takes a base backup of the source, after deleting this node's files in its tablespaces and
     * WAL directory. Retries on failure, because the source may have been restarted. Returns
     * whether it succeeded.
     */
    boolean baseBackup(Path work, Volumes volumes, ClusterSpec.Node source, ClusterSpec spec) {
        for (int i = 0; i < BACKUPS; i++) {
            if (baseBackupOnce(work, volumes, null, source, spec)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Takes a base backup like {@link #baseBackup}, without retrying.
     *
     * @param slot the slot through which the WAL is streamed; null for a temporary one
     */
    boolean baseBackupOnce(
            Path work,
            Volumes volumes,
            @Nullable String slot,
            ClusterSpec.Node source,
            ClusterSpec spec) {
        requireNotStopped();
        announce("cloning");
        CloneTarget target = CloneTarget.query(work, volumes, source, spec, this).orElse(null);
        if (target == null) {
            return false;
        }
        target.requireWritable();
        List<String> command = new ArrayList<>(List.of(program("pg_basebackup")));
        command.addAll(target.options());
        command.addAll(
                List.of(
                        "--dbname=" + connection(spec, source),
                        "--wal-method=stream",
                        "--checkpoint=fast",
                        "--progress"));
        if (slot != null) {
            command.addAll(List.of("--slot=" + slot, "--status-interval=1"));
        }
        target.clear();
        if (!runBaseBackup(command)) {
            return false;
        }
        target.finish();
        return true;
    }

    /** Terminates the running programs, except pg_rewind, which ignores that. */
    void stop() {
        stopped = true;
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
    }

    boolean isStopped() {
        return stopped;
    }

    /** Call this before long work, and before acting on a program's failure. */
    void requireNotStopped() {
        if (stopped) {
            throw StopDelay.stopped();
        }
    }

    /** Records the work that is beginning, as a phrase for {@link #progress}. */
    void announce(String work) {
        activity = work;
    }

    RejoinProgress progress() {
        return new RejoinProgress(activity, copied);
    }

    /**
     * Returns the progress of the running base backup in percent, or null if none is running or its
     * progress is unknown.
     */
    @Nullable Integer backupPercent() {
        return copied;
    }

    private boolean runBaseBackup(List<String> command) {
        Process process = start(command, Redirect.PIPE);
        Thread reader = Thread.ofVirtual().name("base-backup").start(() -> forwardOutput(process));
        try {
            boolean succeeded = ended(process);
            reader.join(OUTPUT_DRAIN_TIMEOUT);
            return succeeded;
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            copied = null;
        }
    }

    private void forwardOutput(Process process) {
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(this::forward);
        } catch (IOException | UncheckedIOException e) {
            // The process was terminated.
        }
    }

    /** Prints a line of output, unless it is a progress line for {@link #backupPercent()}. */
    private void forward(String line) {
        Matcher progress = COPIED.matcher(line);
        if (progress.matches()) {
            copied = Integer.valueOf(progress.group(1));
        } else {
            System.out.println(line);
        }
    }

    /**
     * Runs a program in the C locale, and returns whether it succeeded.
     *
     * @param reader has received every line of the output when this method returns
     */
    boolean runWithProgress(
            List<String> command, Map<String, String> environment, Consumer<String> reader) {
        try {
            Process process =
                    new Subprocess(command).withVariables(environment).inCLocale().start();
            try (BufferedReader lines = process.inputReader()) {
                lines.lines().forEach(reader.andThen(this::forward));
            }
            return ended(process);
        } catch (IOException e) {
            throw cannotRun(command, e);
        } finally {
            copied = null;
        }
    }

    /**
     * Counts the WAL bytes and commits from a position on, or returns empty if the WAL cannot be
     * read. The segments are passed by name. Otherwise {@code pg_waldump} reads the segment size
     * from an arbitrary one, and fails if that one is preallocated and still empty.
     */
    Optional<Rejoin.Lost> countLostWal(WalDirectory wal, int timeline, Lsn from) {
        Optional<String> first = wal.segment(timeline, from);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        List<String> command =
                List.of(
                        program("pg_waldump"),
                        "--path=" + wal.path(),
                        "--start=" + from,
                        first.get(),
                        wal.last(first.get()));
        try {
            Process process = new Subprocess(command).inCLocale().errorsTo(Redirect.PIPE).start();
            try (BufferedReader lines = process.inputReader();
                    BufferedReader errors = process.errorReader()) {
                Rejoin.Lost lost = DivergedWal.count(timeline, from, lines.lines());
                return Optional.of(lost)
                        .filter(_ -> errors.lines().allMatch(DivergedWal::isEndOfWal));
            }
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a setting's value according to the given configuration file, which may be outside the
     * data directory. Returns an empty string if it cannot be read.
     */
    String setting(String name, Path data, Path configuration) {
        List<String> command =
                List.of(
                        program("postgres"),
                        "-C",
                        name,
                        "-D",
                        data.toString(),
                        "-c",
                        "config_file=" + configuration);
        return runForOutput(command).map(String::strip).orElse("");
    }

    /**
     * Reads the control file of a stopped server.
     *
     * @throws PreparationException if it cannot be read
     */
    ControlFile readControlFile(Path data) {
        return tryReadControlFile(data)
                .orElseThrow(() ->
                        new PreparationException(
                                "the control file of "
                                        + data
                                        + " cannot be read; inspect it with pg_controldata"));
    }

    /**
     * Reads the control file of a stopped server, or returns empty if a crash has left it
     * unreadable.
     */
    Optional<ControlFile> tryReadControlFile(Path data) {
        return runForOutput(List.of(program("pg_controldata"), "--pgdata=" + data))
                .map(ControlFile::parse);
    }

    /** Returns the connection string with which the replication role reaches a node. */
    static String connection(ClusterSpec spec, ClusterSpec.Node source) {
        return connectionWithoutTimeouts(spec, source) + TIMEOUTS;
    }

    private static String connectionWithoutTimeouts(ClusterSpec spec, ClusterSpec.Node source) {
        return Conninfo.withHostaddr(
                Conninfo.forReplicationLogin(spec, source.name()),
                addressWithoutDns(source.host()));
    }

    /**
     * Returns a host name's last known address while DNS does not answer for it; otherwise null.
     */
    private static @Nullable String addressWithoutDns(String host) {
        if (ServerAddress.isIpLiteral(host)) {
            return null;
        }
        List<InetAddress> known = HostResolver.shared().resolveWithin(host, Duration.ofSeconds(1));
        return known.isEmpty() || HostResolver.shared().resolves(host)
                ? null
                : known.getFirst().getHostAddress();
    }

    /** Returns the path or name by which a program of PostgreSQL is run. */
    String program(String name) {
        return directory == null ? name : directory.resolve(name).toString();
    }

    /** Runs a program with this process's standard output, and returns whether it succeeded. */
    static boolean run(List<String> command) {
        return run(command, Redirect.INHERIT);
    }

    /** Runs a program and discards its output, for commands that are retried repeatedly. */
    private static boolean runQuietly(List<String> command) {
        return run(command, Redirect.DISCARD);
    }

    private static boolean run(List<String> command, Redirect output) {
        return ended(start(command, output));
    }

    private static Process start(List<String> command, Redirect output) {
        try {
            return new Subprocess(command).outputTo(output).start();
        } catch (IOException e) {
            throw cannotRun(command, e);
        }
    }

    private static boolean ended(Process process) {
        try {
            return Subprocess.await(process) == 0;
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Runs a program in the C locale and returns its standard output, or empty if it failed. */
    private static Optional<String> runForOutput(List<String> command) {
        return runForOutput(command, null);
    }

    /**
     * Runs a program like {@link #runForOutput(List)}, and kills it after the time limit, if there
     * is one.
     */
    private static Optional<String> runForOutput(List<String> command, @Nullable Duration limit) {
        try {
            Process process =
                    new Subprocess(command).inCLocale().errorsTo(Redirect.DISCARD).start();
            if (limit != null) {
                CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(process.toHandle()::destroyForcibly);
            }
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return Subprocess.await(process) == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            throw cannotRun(command, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    static PreparationException cannotRun(List<String> command, IOException e) {
        String program = command.getFirst();
        return new PreparationException(
                "cannot run "
                        + program
                        + ": "
                        + e.getMessage()
                        + "; specify its directory with --bin",
                e);
    }

    static PreparationException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new PreparationException(
                "interrupted; run the command again before starting PostgreSQL", e);
    }
}
