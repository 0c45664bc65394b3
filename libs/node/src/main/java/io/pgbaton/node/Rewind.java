package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs {@code pg_rewind} on an old primary's data directory.
 *
 * <p>{@code pg_rewind} reads the WAL back to the last checkpoint before the fork. The checkpoint at
 * the old primary's shutdown has recycled that WAL, except for {@code wal_keep_size}. The new
 * primary retains the same WAL in this node's slot [T18], so missing segments are fetched from
 * there.
 */
record Rewind(Path data, PostgresTools tools) {

    /** How far {@code pg_rewind} got. */
    enum Outcome {
        REWOUND,
        /** It failed before it wrote anything, and can be run again. */
        UNCHANGED,
        /** It failed, and the directory may now be a mix of both nodes' data. */
        DAMAGED
    }

    /** With {@code --progress}, pg_rewind prints this just before its first write [T19]. */
    private static final String BEFORE_FIRST_WRITE = "need to copy";

    /** systemd signals all processes of a unit, and an interrupted rewind destroys the data. */
    private static final String IGNORING_SIGNALS = "trap '' HUP INT TERM; exec \"$@\"";

    /**
     * The {@code restore_command} for pg_rewind, which runs it only for a segment that the
     * directory lacks. It reads 3 MB at a time, because a segment can be larger than a value may
     * be. The shell reports only the last status of a pipeline, so psql's failure is passed on as
     * invalid base64. Paths and connection parameters come from the environment, where they need no
     * quoting.
     */
    private static final String FETCH_SEGMENT =
            """
            part="$PGBATON_WAL/xlogtemp.$$"; \
            { "$PGBATON_PSQL" --no-psqlrc --no-align --tuples-only --dbname="$PGBATON_SOURCE" --command=" \
            select encode(pg_read_binary_file('pg_wal/%f', chunk, 3145728, false), 'base64') \
            from generate_series(0, (pg_stat_file('pg_wal/%f', false)).size - 1, 3145728) chunk \
            order by chunk" || echo '!'; } | base64 -d >"$part" 2>/dev/null \
            && sync "$part" && mv "$part" "$PGBATON_WAL/%f" || { rm -f "$part"; exit 1; }\
            """;

    /**
     * Completes crash recovery in single-user mode, if the server was not shut down cleanly.
     * Returns whether that succeeded. Unlike the recovery that pg_rewind would run itself, this one
     * has the node's own settings, recycles no WAL, and can be repeated after a power loss.
     */
    boolean completeCrashRecovery() {
        if (tools.tryReadControlFile(data).filter(control -> !control.isShutDown()).isEmpty()) {
            return true;
        }
        tools.announce("in crash recovery");
        List<String> command = new ArrayList<>(List.of(tools.program("postgres"), "--single"));
        command.addAll(SeparateConfiguration.optionsForMovedData(data));
        command.addAll(List.of("--wal_keep_size=1TB", "postgres"));
        return PostgresTools.run(command);
    }

    /** Rewinds a directory that was shut down cleanly. */
    Outcome run(ClusterSpec.Node source, ClusterSpec spec) {
        String connection =
                PostgresTools.connection(spec, source)
                        + " dbname=postgres application_name=pgbaton-rewind";
        tools.announce("rewinding");
        Path settings = writeSettings();
        AtomicBoolean writing = new AtomicBoolean();
        try {
            boolean rewound =
                    tools.runWithProgress(
                            List.of(
                                    "sh",
                                    "-c",
                                    IGNORING_SIGNALS,
                                    "sh",
                                    tools.program("pg_rewind"),
                                    "--target-pgdata=" + data,
                                    "--source-server=" + connection,
                                    "--config-file=" + settings,
                                    "--restore-target-wal",
                                    "--no-ensure-shutdown",
                                    "--progress"),
                            Map.of(
                                    "PGBATON_WAL", data.resolve("pg_wal").toString(),
                                    "PGBATON_PSQL", tools.program("psql"),
                                    "PGBATON_SOURCE", connection),
                            line ->
                                    writing.compareAndSet(
                                            false, line.contains(BEFORE_FIRST_WRITE)));
            if (rewound) {
                return Outcome.REWOUND;
            }
            return writing.get() ? Outcome.DAMAGED : Outcome.UNCHANGED;
        } finally {
            DataFiles.deleteRecursively(settings);
        }
    }

    /**
     * Writes the file from which pg_rewind reads its {@code restore_command}. The file names no
     * real data directory, because the {@code postgresql.auto.conf} there would take precedence.
     */
    private Path writeSettings() {
        AutoConf settings = new AutoConf();
        settings.set("data_directory", "/nonexistent");
        settings.set("restore_command", FETCH_SEGMENT);
        Path file = data.resolve("pgsql_tmp_rewind.conf").toAbsolutePath();
        try {
            return Files.write(file, settings.content());
        } catch (IOException e) {
            throw DataFiles.failure("write", file, e);
        }
    }
}
