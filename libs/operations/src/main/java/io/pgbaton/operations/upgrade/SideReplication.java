package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Creates and drops the publications, subscriptions and replication slots on one side's primary
 * during a major upgrade.
 */
public final class SideReplication {

    /**
     * The name of the publication through which the new side replicates from the old one until the
     * switchover.
     */
    public static final String FORWARD_PUBLICATION = "pgbaton_upgrade";

    /**
     * The name of the publication through which the old side replicates from the new one after the
     * switchover.
     */
    public static final String REVERSE_PUBLICATION = "pgbaton_back";

    /**
     * The slot that retains WAL for the base backup that becomes the new side, until the backup has
     * replayed it.
     */
    public static final String COPY_SLOT = "pgbaton_upgrade_copy";

    private static final Duration DROP_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SideDatabases side;

    SideReplication(SideDatabases side) {
        this.side = side;
    }

    /**
     * Returns the name under which the inactive side publishes. The publication enables the switch
     * back once that side is active, and until then reveals other writers on it.
     */
    public static String switchbackPublication(MajorUpgrade upgrade) {
        return upgrade.moved() ? FORWARD_PUBLICATION : REVERSE_PUBLICATION;
    }

    /**
     * Publishes all tables, and creates a logical slot in each database to retain their changes
     * from now on.
     *
     * @return the LSN from which the changes of all databases are retained
     */
    public Lsn recreatePublicationAndSlots(String name) throws NodeException {
        dropPublicationAndSlots(name);
        Lsn last = Lsn.ZERO;
        for (String database : side.databases()) {
            side.ask(database, call("publish", name));
            Rows slot =
                    side.ask(
                            database,
                            "select lsn from pg_create_logical_replication_slot("
                                    + Sql.literal(slot(name, database))
                                    + ", 'pgoutput')");
            last = last.max(slot.singleLsn());
        }
        return last;
    }

    /** Drops the named publication and its logical slot in each database. */
    public void dropPublicationAndSlots(String name) throws NodeException {
        for (String database : side.databases()) {
            dropSlot(database, slot(name, database));
            side.ask(database, call("unpublish", name));
        }
    }

    /** Drops the slot that retains WAL for the base backup. */
    public void dropCopySlot() throws NodeException {
        dropSlot(ControlSession.DATABASE, COPY_SLOT);
    }

    /**
     * Drops a slot. Terminates any process that still uses it, and retries until the slot is
     * released.
     */
    private void dropSlot(String database, String slot) throws NodeException {
        String is = " from pg_replication_slots where slot_name = " + Sql.literal(slot);
        boolean dropped =
                Wait.every(POLL_INTERVAL)
                        .until(
                                DROP_TIMEOUT,
                                () -> {
                                    side.ask(
                                            database,
                                            "select pg_drop_replication_slot(slot_name)"
                                                    + is
                                                    + " and not active");
                                    side.ask(
                                            database,
                                            "select pg_terminate_backend(active_pid)"
                                                    + is
                                                    + " and active");
                                    return !side.ask(database, "select exists (select" + is + ")")
                                            .isTrue();
                                });
        if (!dropped) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    "replication slot " + slot + " is still in use and could not be dropped");
        }
    }

    /**
     * Returns the LSN from which the named publication's slots retain changes in every database.
     */
    public Lsn retainedSince(String name) throws NodeException {
        return side.ask(ControlSession.DATABASE, slotsQuery(name, "max")).singleLsn();
    }

    /** Returns whether the named publication has a slot in every database. */
    boolean hasAllSlots(String name) throws NodeException {
        return String.valueOf(side.databases().size())
                .equals(side.ask(ControlSession.DATABASE, slotsQuery(name, "count")).single());
    }

    private String slotsQuery(String name, String aggregate) {
        return side.databases().stream()
                .map(database -> Sql.literal(slot(name, database)))
                .collect(
                        Collectors.joining(
                                ", ",
                                "select %s(confirmed_flush_lsn) from pg_replication_slots where slot_name in ("
                                        .formatted(aggregate),
                                ")"));
    }

    /**
     * Throws if the server has too few workers, slots or WAL senders to subscribe now and to be
     * active later. Otherwise replication would restart endlessly, or the switch would fail while
     * clients wait.
     */
    public void requireCapacity() throws NodeException {
        List<String> lacks = new ArrayList<>();
        for (UpgradePrecheck few :
                List.of(
                        UpgradePrecheck.FEW_WORKERS,
                        UpgradePrecheck.FEW_SLOTS,
                        UpgradePrecheck.FEW_SENDERS)) {
            lacks.addAll(side.ask(ControlSession.DATABASE, few.query()).firstColumn());
        }
        if (!lacks.isEmpty()) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    String.join(", ", lacks)
                            + "; raise these settings in postgresql.conf on the new version's servers, and restart them");
        }
    }

    /** Subscribes each database to the other side's primary, starting at the given LSN. */
    public void createSubscriptions(String name, ClusterSpec other, String publisher, Lsn since)
            throws NodeException {
        for (String database : side.databases()) {
            String connection =
                    Conninfo.forReplicationLogin(other, publisher)
                            + " dbname="
                            + Sql.conninfoValue(database);
            side.ask(
                    database,
                    "select pgbaton_upgrade.subscribe(%s, %s, %s, %s)"
                            .formatted(
                                    Sql.literal(name),
                                    Sql.literal(connection),
                                    Sql.literal(slot(name, database)),
                                    Sql.literal(since.toString())));
        }
    }

    /** Drops the named subscription in each database. */
    public void dropSubscriptions(String name) throws NodeException {
        for (String database : side.databases()) {
            side.ask(database, call("unsubscribe", name));
        }
    }

    /**
     * Drops all slots, subscriptions, publications and schemas of the upgrade, even if some are
     * already gone.
     */
    public void dropUpgradeObjects() throws NodeException {
        for (String database : side.databases()) {
            for (String name : List.of(FORWARD_PUBLICATION, REVERSE_PUBLICATION)) {
                dropSlot(database, slot(name, database));
            }
            if (side.ask(database, "select to_regnamespace('pgbaton_upgrade') is not null")
                    .isTrue()) {
                for (String name : List.of(FORWARD_PUBLICATION, REVERSE_PUBLICATION)) {
                    side.ask(database, call("unsubscribe", name));
                    side.ask(database, call("unpublish", name));
                }
                side.ask(database, "drop schema pgbaton_upgrade cascade");
            }
        }
        dropCopySlot();
        Templates.dropUpgradeSchema(side::queryAnyDatabase);
    }

    private static String call(String function, String name) {
        return "select pgbaton_upgrade." + function + "(" + Sql.literal(name) + ")";
    }

    /** Returns the name of a publication's logical slot in one database. */
    String slot(String name, String database) {
        return name + "_" + side.oid(database);
    }
}
