package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.node.Conninfo;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's own programs, run to their end; what they say goes to standard error. */
final class Binaries {

    private static final int BACKUPS = 3;

    /** As pg_basebackup counts in every language: {@code 123/456 kB (26%), 0/1 tablespace}. */
    private static final Pattern COPIED = Pattern.compile("\\s*\\d+/\\d+ .*\\((\\d+)%\\).*");

    /** What it said in the end is there soon after it. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private final @Nullable Path folder;
    private volatile @Nullable Integer copied;

    /**
     * @param folder where they are; null: on the PATH
     */
    Binaries(@Nullable Path folder) {
        this.folder = folder;
    }

    /**
     * Makes a log that forked a prefix of the source's again. It ends an unclean shutdown by
     * single-user recovery first.
     */
    boolean rewind(Path work, ClusterSpec.Node source, ClusterSpec spec) {
        return run(
                List.of(
                        program("pg_rewind"),
                        "--target-pgdata=" + work,
                        "--source-server="
                                + connection(spec, source)
                                + " dbname=postgres application_name=pgbaton-rewind"));
    }

    /**
     * Whether the source lets itself be copied from: it answers, and takes the replication role's
     * logins, of both kinds.
     */
    boolean lets(ClusterSpec.Node source, ClusterSpec spec) {
        String connection = connection(spec, source);
        return quietly(
                        List.of(
                                program("psql"),
                                "--no-psqlrc",
                                "--command=select 1",
                                connection + " dbname=postgres"))
                && system(source, spec).isPresent();
    }

    /** The source's system identifier; empty where it does not let itself be copied from. */
    Optional<String> system(ClusterSpec.Node source, ClusterSpec spec) {
        List<String> words =
                List.of(
                        program("psql"),
                        "--no-psqlrc",
                        "--no-align",
                        "--tuples-only",
                        "--command=IDENTIFY_SYSTEM",
                        connection(spec, source) + " dbname=postgres replication=true");
        return output(words).map(said -> said.split("\\|", 2)[0].strip());
    }

    /**
     * What a node answers the replication role, columns apart by {@code |}; empty where it does
     * not.
     */
    Optional<String> select(String sql, ClusterSpec.Node node, ClusterSpec spec) {
        return output(
                List.of(
                        program("psql"),
                        "--no-psqlrc",
                        "--no-align",
                        "--tuples-only",
                        "--command=" + sql,
                        connection(spec, node) + " dbname=postgres"));
    }

    /**
     * Copies data with all that links in them lead to, and has that on the disk; without taking
     * room where the file system can.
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
     * Has the source keep WAL for a standby from now on, whatever it kept before. A slot that is
     * lost stays so, and would be of no use to the copy either.
     */
    void renewSlot(String slot, ClusterSpec.Node source, ClusterSpec spec) {
        quietly(
                List.of(
                        program("psql"),
                        "--no-psqlrc",
                        "--command=DROP_REPLICATION_SLOT " + slot,
                        "--command=CREATE_REPLICATION_SLOT " + slot + " PHYSICAL RESERVE_WAL",
                        connection(spec, source) + " dbname=postgres replication=true"));
    }

    /**
     * A fresh copy of the source; what was on the other disks is deleted. It is tried again, since
     * the source may have been restarted meanwhile.
     */
    boolean baseBackup(Path work, Volumes volumes, ClusterSpec.Node source, ClusterSpec spec) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                program("pg_basebackup"),
                                "--pgdata=" + work,
                                "--dbname=" + connection(spec, source),
                                "--wal-method=stream",
                                "--checkpoint=fast",
                                "--progress"));
        volumes.wal().ifPresent(folder -> words.add("--waldir=" + folder));
        for (int i = 0; i < BACKUPS; i++) {
            volumes.empty();
            if (copies(words)) {
                return true;
            }
        }
        return false;
    }

    /**
     * How much of the running base backup is there, in percent; null: none runs, or nobody knows.
     */
    @Nullable Integer copied() {
        return copied;
    }

    private boolean copies(List<String> words) {
        Process process = start(words, ProcessBuilder.Redirect.PIPE);
        Thread reader = Thread.ofVirtual().name("base-backup").start(() -> listen(process));
        try {
            boolean good = ended(process);
            reader.join(LAST_WORDS);
            return good;
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            copied = null;
        }
    }

    /** What it says is passed on, but for how far it is. */
    private void listen(Process process) {
        try (BufferedReader lines = process.inputReader()) {
            lines.lines()
                    .forEach(
                            line -> {
                                Matcher far = COPIED.matcher(line);
                                if (far.matches()) {
                                    copied = Integer.valueOf(far.group(1));
                                } else {
                                    System.out.println(line);
                                }
                            });
        } catch (IOException | UncheckedIOException e) {
            // It was ended.
        }
    }

    /**
     * Counts what a log has from a position on; empty where it cannot be read. The segments are
     * named: otherwise {@code pg_waldump} asks any of them for their size, and gives up where that
     * one was made ahead and is still empty.
     */
    Optional<Rejoin.Lost> lost(WalFolder wal, int timeline, Lsn from) {
        Optional<String> first = wal.segment(timeline, from);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        ProcessBuilder builder =
                new ProcessBuilder(
                        program("pg_waldump"),
                        "--path=" + wal.path(),
                        "--start=" + from,
                        first.get(),
                        wal.last(first.get()));
        builder.environment().put("LC_ALL", "C");
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            try (BufferedReader lines = process.inputReader();
                    BufferedReader errors = process.errorReader()) {
                Rejoin.Lost lost = LostTail.count(timeline, from, lines.lines());
                return Optional.of(lost).filter(_ -> errors.lines().allMatch(LostTail::ended));
            }
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** What a configuration file that lies elsewhere sets; empty where it cannot be read. */
    String setting(String name, Path data, Path configuration) {
        List<String> words =
                List.of(
                        program("postgres"),
                        "-C",
                        name,
                        "-D",
                        data.toString(),
                        "-c",
                        "config_file=" + configuration);
        return output(words).map(String::strip).orElse("");
    }

    /**
     * What the control file of a server that does not run says.
     *
     * @throws Trouble where it cannot be read
     */
    ControlFile control(Path data) {
        return readable(data)
                .orElseThrow(
                        () ->
                                new Trouble(
                                        "the control file of "
                                                + data
                                                + " cannot be read; look at it with pg_controldata"));
    }

    /**
     * What the control file of a server that does not run says; empty where a crash has left none
     * that reads.
     */
    Optional<ControlFile> readable(Path data) {
        return output(List.of(program("pg_controldata"), "--pgdata=" + data))
                .map(ControlFile::parse);
    }

    private static String connection(ClusterSpec spec, ClusterSpec.Node source) {
        return Conninfo.at(Conninfo.login(spec, source.name()), addressWithoutDns(source.host()))
                + " connect_timeout=5 keepalives_idle=10 keepalives_interval=10 keepalives_count=3"
                + " tcp_user_timeout=60000";
    }

    /**
     * Returns a host name's last known address while DNS does not answer for it; otherwise null.
     */
    private static @Nullable String addressWithoutDns(String host) {
        if (ServerAddress.literal(host)) {
            return null;
        }
        List<InetAddress> known = HostResolver.shared().within(host, Duration.ofSeconds(1));
        return known.isEmpty() || HostResolver.shared().resolves(host)
                ? null
                : known.getFirst().getHostAddress();
    }

    private String program(String name) {
        return folder == null ? name : folder.resolve(name).toString();
    }

    private static boolean run(List<String> words) {
        return run(words, ProcessBuilder.Redirect.INHERIT);
    }

    /** For a question that is asked again and again. */
    private static boolean quietly(List<String> words) {
        return run(words, ProcessBuilder.Redirect.DISCARD);
    }

    private static boolean run(List<String> words, ProcessBuilder.Redirect output) {
        return ended(start(words, output));
    }

    private static Process start(List<String> words, ProcessBuilder.Redirect output) {
        try {
            Process process =
                    new ProcessBuilder(words)
                            .redirectErrorStream(true)
                            .redirectOutput(output)
                            .start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw cannotRun(words, e);
        }
    }

    private static boolean ended(Process process) {
        try {
            return process.waitFor() == 0;
        } catch (InterruptedException e) {
            process.destroy();
            throw interrupted(e);
        }
    }

    /** What a program printed, in English; empty where it failed. */
    private static Optional<String> output(List<String> words) {
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? Optional.of(said) : Optional.empty();
        } catch (IOException e) {
            throw cannotRun(words, e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static Trouble cannotRun(List<String> words, IOException e) {
        String program = words.getFirst();
        return new Trouble(
                "cannot run " + program + ": " + e.getMessage() + "; say where it is by --bin", e);
    }

    private static Trouble interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Trouble("interrupted; run it again before PostgreSQL is started", e);
    }
}
