package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;

/**
 * Keeps clients from writing unnoticed to the inactive side of a major upgrade, until it becomes
 * active.
 */
public final class SideWriteGuard {

    private final SideDatabases side;

    SideWriteGuard(SideDatabases side) {
        this.side = side;
    }

    /**
     * Sets this side up as the inactive one: prevents or records other sessions' writes, and lets
     * all changes from the active side be applied.
     *
     * @param name the publication through which other sessions' writes are detected
     */
    public void makeInactive(String name) throws NodeException {
        side.ask(ControlSession.DATABASE, "select pgbaton_upgrade.release()");
        if (!side.replication().hasAllSlots(name)) {
            side.replication().recreatePublicationAndSlots(name);
        }
        callInEachDatabase("follow", name);
    }

    /**
     * Undoes {@link #makeInactive}, because this side is about to become active.
     *
     * @param name the name of this side's publication
     * @throws NodeException if a statement fails, or another session has written to this side in
     *     the meantime
     */
    public void makeActive(String name) throws NodeException {
        callInEachDatabase("lead", name);
    }

    private void callInEachDatabase(String function, String name) throws NodeException {
        for (String database : side.databases()) {
            side.ask(
                    database,
                    "select pgbaton_upgrade.%s(%s, %s)"
                            .formatted(
                                    function,
                                    Sql.literal(side.replication().slot(name, database)),
                                    Sql.literal(name)));
        }
    }
}
