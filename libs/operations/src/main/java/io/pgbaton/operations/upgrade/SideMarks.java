package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes marks on the active side of a major upgrade, and detects their arrival on the inactive
 * side.
 */
public final class SideMarks {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SideDatabases side;

    SideMarks(SideDatabases side) {
        this.side = side;
    }

    /**
     * Commits a mark in each database. Logical replication delivers it after all earlier commits in
     * that database.
     */
    public void write(long mark) throws NodeException {
        for (String database : side.databases()) {
            side.ask(
                    database,
                    "begin read write; set local synchronous_commit = local;"
                            + " insert into pgbaton_upgrade.marker values (1, "
                            + mark
                            + ") on conflict (id) do update set at = excluded.at; commit");
        }
    }

    /** Waits for a mark, and returns whether it arrived in every database within the timeout. */
    boolean await(long mark, Duration within) throws NodeException {
        return Wait.every(POLL_INTERVAL).until(within, () -> databasesMissing(mark).isEmpty());
    }

    /** Returns the databases in which a mark has not arrived yet. */
    public List<String> databasesMissing(long mark) throws NodeException {
        List<String> missing = new ArrayList<>();
        for (String database : side.databases()) {
            if (!side.ask(
                            database,
                            "select exists (select from pgbaton_upgrade.marker where at = "
                                    + mark
                                    + ")")
                    .isTrue()) {
                missing.add(database);
            }
        }
        return missing;
    }
}
