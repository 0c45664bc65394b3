package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.ServerPrograms;
import java.util.List;
import java.util.Map;

/**
 * Verifies a restored copy, which may be damaged even if it starts. Checks every page checksum, or
 * reads every row if data checksums are disabled, and checks that the file of each table and index
 * exists.
 */
public final class CopyVerifier {

    private static final String NO_CHECKSUMS = "data checksums are not enabled";

    private static final String DATABASES = "select datname from pg_database where datallowconn";

    /** Selects one table or index whose file is missing, or no row if all files exist. */
    static final String WITHOUT_FILE =
            """
            select oid::regclass from pg_class
             where relpersistence <> 't' and pg_relation_filepath(oid) is not null
               and (pg_stat_file(pg_relation_filepath(oid), true)).size is null
             limit 1
            """;

    private CopyVerifier() {}

    /**
     * Verifies the copy, and returns normally if it is intact.
     *
     * @param copy a cleanly shut down copy
     * @throws BackupException if the copy is damaged; the message names the damage
     */
    public static void check(Restored copy) {
        ServerPrograms programs = ServerPrograms.of(copy.data());
        Program.Result pages =
                runProgram(programs.path("pg_checksums"), "--check", "--pgdata=" + copy.data());
        boolean checksums = !pages.output().contains(NO_CHECKSUMS);
        if (checksums) {
            require(copy, pages);
        }
        try (CopyServer server = CopyServer.start(copy.data(), programs, CopyServer.canIsolate())) {
            server.awaitReadyAndQuery(copy.superuser(), "select 1");
            requireFiles(copy, server);
            if (!checksums) {
                require(
                        copy,
                        runProgram(
                                programs.path("pg_dumpall"),
                                "--host=" + copy.data(),
                                "--username=" + copy.superuser(),
                                // fsync fails on /dev/null.
                                "--no-sync",
                                "--file=/dev/null"));
            }
        }
    }

    private static void requireFiles(Restored copy, CopyServer server) {
        for (String database : ask(copy, server, "postgres", DATABASES).lines().toList()) {
            String lacking = ask(copy, server, database, WITHOUT_FILE);
            if (!lacking.isEmpty()) {
                throw damaged(copy, "%s in database %s has no file".formatted(lacking, database));
            }
        }
    }

    private static String ask(Restored copy, CopyServer server, String database, String query) {
        return server.tryQuery(copy.superuser(), database, query)
                .orElseThrow(() -> damaged(copy, "database " + database + " cannot be read"));
    }

    private static Program.Result runProgram(String... command) {
        return Program.run(List.of(command), Map.of(), Program.Limit.WORK);
    }

    private static void require(Restored copy, Program.Result ended) {
        if (!ended.succeeded()) {
            throw damaged(copy, firstLine(ended.output()));
        }
    }

    private static BackupException damaged(Restored copy, String what) {
        return new BackupException(
                "backup %s was restored, but is damaged: %s; take a backup of another node: pgbaton switchover; pgbaton backup now"
                        .formatted(copy.backup(), what));
    }

    /** Returns the first line of a program's output, without the program name. */
    private static String firstLine(String output) {
        return output.lines()
                .findFirst()
                .map(line -> line.replaceFirst("^pg_\\w+: (error: )?", ""))
                .orElse("the check failed without a message");
    }
}
