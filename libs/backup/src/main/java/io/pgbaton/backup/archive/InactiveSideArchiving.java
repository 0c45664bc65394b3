package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ArchivePermit;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;

/**
 * Permits the inactive side of a major upgrade to archive WAL.
 *
 * <p>No decider manages that side, and none of its other nodes can be promoted. Its primary
 * therefore archives under the epoch of its current promise. When the sides are switched, the
 * promise is raised first, which invalidates this permit.
 */
public final class InactiveSideArchiving {

    private static final String TIMELINE =
            "select ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int";

    private InactiveSideArchiving() {}

    /**
     * Permits the inactive side's primary to archive. Does nothing if another session holds the
     * node's lock.
     *
     * @throws BackupException if the permit cannot be written
     */
    public static void permitArchiving(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(primary).address(), PrimaryServer.login(spec), timeout)) {
            ArchivePermit permit = new ArchivePermit(session, timeout);
            int timeline = Integer.parseInt(session.query(TIMELINE, timeout).singleText());
            Epoch promised = permit.promise().epoch();
            if (permit.isWritten(ArchivePermit.of(promised, timeline))
                    && hasEpochSlot(session, promised, timeout)) {
                return;
            }
            if (permit.tryLock().filter(now -> now.epoch().equals(promised)).isEmpty()) {
                return;
            }
            if (!hasEpochSlot(session, promised, timeout)) {
                replaceOwnSlot(session, promised, primary, timeout);
            }
            permit.write(ArchivePermit.of(promised, timeline));
        } catch (NodeException e) {
            throw new BackupException(
                    primary + " could not be permitted to archive WAL: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether the node has a replication slot of this epoch, which distinguishes the
     * primary from a copy of it.
     */
    private static boolean hasEpochSlot(Session session, Epoch epoch, Duration timeout)
            throws NodeException {
        return session.query(
                        "select exists (select from pg_replication_slots where starts_with(slot_name, "
                                + Sql.literal(SlotNames.of(epoch, ""))
                                + "))",
                        timeout)
                .isTrue();
    }

    /**
     * Creates a slot of this epoch under the node's own name, which is unused because a node does
     * not replicate from itself. The slot retains no WAL.
     */
    private static void replaceOwnSlot(Session session, Epoch epoch, String node, Duration timeout)
            throws NodeException {
        session.query(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name ~ "
                        + Sql.literal("^pgbaton_[0-9]+_" + SlotNames.suffix(node) + "$"),
                timeout);
        session.query(
                "select pg_create_physical_replication_slot("
                        + Sql.literal(SlotNames.of(epoch, node))
                        + ")",
                timeout);
    }
}
