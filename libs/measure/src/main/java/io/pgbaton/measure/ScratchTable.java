package io.pgbaton.measure;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * The table that one measurement writes to, with all statements that use it. No statement depends
 * on or changes session state, so they work through a pool in any pooling mode. Values that must
 * come from the primary are returned by an {@code INSERT}, which no load balancer sends to a
 * standby.
 *
 * @param name the schema-qualified name, quoted for SQL
 */
record ScratchTable(String name) {

    /** The timeout for all statements except the writers' inserts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * An SQL expression for the current WAL file name. Unlike the control file, it shows the new
     * timeline as soon as a standby is promoted.
     */
    private static final String WAL_FILE = "pg_walfile_name(pg_current_wal_lsn())";

    private static final String SYSTEM =
            "(select system_identifier::text from pg_control_system())";

    /** The first server version in which a publication can include all tables of a schema. */
    private static final int SCHEMAS_PUBLISHED = 150_000;

    /**
     * The result of {@link #writeAndReadBack}: the position of its write, and the table's contents.
     *
     * @param place the WAL position of the write
     * @param rows the writers' rows, each in the format of {@link #row}
     */
    record Found(TimelinePosition place, String synchronousCommit, Set<String> rows) {}

    /** Returns the system identifier of the session's server. Changes nothing. */
    static String readSystemIdentifier(Session session) throws NodeException {
        return session.query("select " + SYSTEM, TIMEOUT).singleText();
    }

    /**
     * Chooses a unique table name in the role's current schema, without creating the table.
     *
     * @throws MeasurementException if there is no such schema, or if a publication would include
     *     the table, because subscribers stop at a table that they lack
     */
    static ScratchTable withUniqueName(Session session) throws NodeException {
        Rows where =
                session.query(
                        "select quote_ident(current_schema()) as schema,"
                                + " current_setting('server_version_num') as version",
                        TIMEOUT);
        String schema = where.get(0, "schema");
        if (schema == null) {
            throw new MeasurementException(
                    "the role's search_path has no schema for the test table; add a schema in which"
                            + " the role may create tables");
        }
        String ofSchema =
                Integer.parseInt(text(where, "version")) < SCHEMAS_PUBLISHED
                        ? ""
                        : " or oid in (select pnpubid from pg_publication_namespace p"
                                + " join pg_namespace n on n.oid = p.pnnspid"
                                + " where n.nspname = current_schema())";
        String publication =
                session.query(
                                "select pubname::text from pg_publication where puballtables"
                                        + ofSchema,
                                TIMEOUT)
                        .single();
        if (publication != null) {
            throw new MeasurementException(
                    "publication %s would include the test table, and subscribers stop at a table that they lack; measure in another database or schema"
                            .formatted(publication));
        }
        String unique = UUID.randomUUID().toString().replace("-", "").substring(20);
        return new ScratchTable(schema + ".pgbaton_measure_" + unique);
    }

    void create(Session session) throws NodeException {
        session.query("create table " + name + " (writer int not null, n int not null)", TIMEOUT);
    }

    /**
     * Inserts and commits one row.
     *
     * @param writer the writer's id, starting at 1
     * @return the timeline on which the row was written
     */
    int write(Session session, int writer, int number, Duration timeout) throws NodeException {
        String sql =
                "insert into %s values (%s, %s) returning %s as wal"
                        .formatted(name, writer, number, WAL_FILE);
        return timeline(session.query(sql, timeout));
    }

    /**
     * Commits a row that belongs to no writer, and reads the writers' rows in the same statement.
     */
    Found writeAndReadBack(Session session) throws NodeException {
        Rows found =
                session.query(
                        """
                        insert into %1$s values (0, 0) returning %2$s as wal, %3$s as system, \
                        pg_current_wal_insert_lsn()::text as lsn, \
                        current_setting('synchronous_commit') as synchronous, \
                        (select coalesce(string_agg(t.writer || ':' || t.n, ','), '') \
                        from %1$s t where t.writer > 0) as written\
                        """
                                .formatted(name, WAL_FILE, SYSTEM),
                        TIMEOUT);
        return new Found(
                new TimelinePosition(
                        text(found, "system"), timeline(found), Lsn.parse(text(found, "lsn"))),
                text(found, "synchronous"),
                Set.copyOf(List.of(text(found, "written").split(",", -1))));
    }

    void drop(Session session) throws NodeException {
        session.query("drop table if exists " + name, TIMEOUT);
    }

    static String row(int writer, int number) {
        return writer + ":" + number;
    }

    private static int timeline(Rows answer) {
        return Integer.parseUnsignedInt(text(answer, "wal").substring(0, 8), 16);
    }

    private static String text(Rows answer, String column) {
        if (answer.isEmpty()) {
            throw new MeasurementException(
                    "a statement on the test table returned no row; check for a trigger or rule that suppresses it");
        }
        return Objects.requireNonNull(answer.get(0, column), column);
    }
}
