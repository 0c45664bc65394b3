package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.connect.node.Sql;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when recovery stopped within a {@code DROP DATABASE}: replay has marked the database as
 * invalid, and may have deleted its files, but stopped before the commit. One commit earlier, the
 * database is still complete.
 */
final class PartlyDroppedDatabase extends BackupException {
    private static final long serialVersionUID = 1L;

    /**
     * Selects the databases that are marked invalid because a drop has started, and so accept no
     * connections (pg_database.h).
     */
    private static final String INVALID =
            "select datname from pg_database where datconnlimit = -2 order by 1";

    /**
     * Selects the invalid databases whose drop may have started after the last replayed commit. The
     * drop's transaction is in {@code xmax}, unless its deletion of the row was not replayed. The
     * filter only saves restores: going back one commit cannot help for an older drop.
     */
    private static final String RECENTLY_INVALID =
            """
            select datname from pg_database
             where datconnlimit = -2
               and (xmax::text = '0' or age(xmax) <= current_setting('max_connections')::int)\
            """;

    private static final int NO_LIMIT = -1;
    private static final int INVALID_DATABASE_LIMIT = -2;

    private final Set<String> databases;
    private final Set<String> withMissingFiles;
    private final Instant newest;

    private PartlyDroppedDatabase(
            Set<String> databases, Set<String> withMissingFiles, Instant newest) {
        super("the recovery target falls within DROP DATABASE of " + String.join(", ", databases));
        this.databases = databases;
        this.withMissingFiles = withMissingFiles;
        this.newest = newest;
    }

    /** Returns the partly dropped databases. */
    Set<String> databases() {
        return databases;
    }

    /** Returns the partly dropped databases whose files are missing. */
    Set<String> withMissingFiles() {
        return withMissingFiles;
    }

    /** Returns a recovery target that stops one commit earlier. */
    Instant earlierTarget() {
        return newest.minus(1, ChronoUnit.MICROS);
    }

    /**
     * Checks a recovered copy for partly dropped databases.
     *
     * @param dropped the databases whose files were missing one commit later, which are made valid
     *     again if all their files exist. Other invalid databases stay invalid, because it is
     *     unknown how long they have been so and whether their files are usable
     * @param newest the time of the copy's last commit, or null to accept invalid databases instead
     *     of going back one commit
     * @throws PartlyDroppedDatabase if an invalid database has missing files, or if {@code dropped}
     *     is empty and a database became invalid shortly before the end of recovery
     */
    static void check(
            CopyServer server, String superuser, Set<String> dropped, @Nullable Instant newest) {
        Set<String> affected = new TreeSet<>();
        if (dropped.isEmpty()) {
            // Read before the updates below, which replace the rows and their xmax.
            server.tryQuery(superuser, "postgres", RECENTLY_INVALID)
                    .ifPresent(names -> names.lines().forEach(affected::add));
        }
        Set<String> lacking = new TreeSet<>();
        for (String database :
                server.tryQuery(superuser, "postgres", INVALID).orElse("").lines().toList()) {
            limit(server, superuser, database, NO_LIMIT);
            boolean whole =
                    server.tryQuery(superuser, database, CopyVerifier.WITHOUT_FILE)
                            .filter(String::isEmpty)
                            .isPresent();
            if (!whole) {
                lacking.add(database);
            }
            if (!whole || !dropped.contains(database)) {
                limit(server, superuser, database, INVALID_DATABASE_LIMIT);
            }
        }
        affected.addAll(lacking);
        if (newest != null && !affected.isEmpty()) {
            throw new PartlyDroppedDatabase(affected, lacking, newest);
        }
    }

    private static void limit(CopyServer server, String superuser, String database, int limit) {
        server.tryQuery(
                superuser,
                "postgres",
                "update pg_database set datconnlimit = %d where datname = %s"
                        .formatted(limit, Sql.literal(database)));
    }
}
