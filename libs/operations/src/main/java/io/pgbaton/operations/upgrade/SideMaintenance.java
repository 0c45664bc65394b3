package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Prepares the data on the inactive side of a major upgrade for clients: sequences, indexes and
 * statistics.
 */
public final class SideMaintenance {

    /**
     * The timeout for long maintenance statements. Rebuilding an index of a large table takes
     * hours.
     */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofDays(1);

    private final SideDatabases side;

    SideMaintenance(SideDatabases side) {
        this.side = side;
    }

    /** Sets all sequences to the values that they have on the other side. */
    public void copySequencesFrom(SideDatabases from) throws NodeException {
        for (String database : side.databases()) {
            Rows found =
                    from.ask(
                            database,
                            "select names::text, positions::text, used::text from pgbaton_upgrade.numbers()");
            side.ask(
                    database,
                    "select pgbaton_upgrade.set_sequences(%s, %s, %s)"
                            .formatted(
                                    Sql.literal(found.text(0, "names")),
                                    Sql.literal(found.text(0, "positions")),
                                    Sql.literal(found.text(0, "used"))));
        }
    }

    /**
     * Rebuilds the indexes that were sorted by a different version of ICU or the C library. They
     * were copied from the other side, and would miss rows here.
     */
    public void reindexForCollations(SideDatabases from) throws NodeException {
        for (String database : side.databases()) {
            Rows there = from.ask(database, "select versions from pgbaton_upgrade.collations()");
            String indexes =
                    "select name from pgbaton_upgrade.indexes_sorted_otherwise("
                            + Sql.literal(Objects.requireNonNullElse(there.single(), "null"))
                            + ")";
            for (String index : side.ask(database, indexes).firstColumn()) {
                side.session(database)
                        .query(
                                "select pgbaton_upgrade.reindex(" + Sql.literal(index) + ")",
                                STATEMENT_TIMEOUT);
            }
        }
    }

    /**
     * Analyzes the tables that lack planner statistics, because clients' queries would be slow
     * otherwise.
     */
    public void analyze() throws NodeException {
        for (String database : side.databases()) {
            side.session(database)
                    .query("select pgbaton_upgrade.analyze_rest()", STATEMENT_TIMEOUT);
        }
    }

    /** Truncates pgbaton's own marker and heartbeat tables, whose rows came with the copy. */
    public void truncateControlTables() throws NodeException {
        side.ask(ControlSession.DATABASE, "truncate pgbaton.epoch, pgbaton.heartbeat");
    }

    /** Gives pgbaton's roles the privileges and settings that the previous major version lacked. */
    public void updateRoles(int from, ClusterSpec.Credentials roles) throws NodeException {
        if (from < 17) {
            side.ask(
                    ControlSession.DATABASE,
                    "select pgbaton_upgrade.update_roles"
                            + Sql.literals(
                                    List.of(
                                            roles.control().user(),
                                            roles.monitor().user(),
                                            roles.replication().user())));
        }
    }
}
