package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Keeps the WAL that the primary has not archived yet on every promotable node, so that a new
 * primary can archive it (docs/design/decisions/0164-standbys-retain-unarchived-wal.md).
 */
final class ArchiveSlots {

    private static final Logger LOG = Logger.getLogger(ArchiveSlots.class);

    private static final String ARCHIVED =
            """
            select current_setting('archive_mode') as mode, substring(last_archived_wal from '^[0-9A-F]{24}$') as segment,
                   (select setting from pg_settings where name = 'wal_segment_size') as size
              from pg_stat_archiver
            """;

    /** Without a limit, an outage of the repository would fill the disks of all nodes. */
    private static final String LIMITED =
            "select current_setting('max_slot_wal_keep_size') <> '-1'";

    private static final String DROP =
            "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = "
                    + Sql.literal(SlotNames.ARCHIVE);

    /** The nodes that are known not to have the slot. */
    private final Set<String> clean = ConcurrentHashMap.newKeySet();

    /**
     * Creates, advances or drops the slot on the nodes that answer.
     *
     * @param upgrading whether a major upgrade is in progress, after which no decider would advance
     *     the slots of these nodes
     */
    void maintain(NodeAccess access, String primary, boolean upgrading, Predicate<String> answers) {
        ClusterSpec spec = access.spec();
        Optional<Lsn> unarchived;
        try {
            unarchived =
                    spec.backup() == null || spec.sites() != null || upgrading
                            ? Optional.empty()
                            : firstUnarchived(access, primary);
        } catch (NodeException e) {
            LOG.debugf(
                    "cannot read the archiver's position node=%s cause=%s",
                    primary, e.getMessage());
            return;
        }
        for (ClusterSpec.Node node : spec.nodes()) {
            Optional<Lsn> needed = unarchived.filter(_ -> node.promotable());
            if (answers.test(node.name()) && (needed.isPresent() || !clean.contains(node.name()))) {
                maintain(access, node.name(), needed);
            }
        }
    }

    /**
     * Returns a position at or before the first WAL that is not archived, or empty if the primary
     * does not archive.
     */
    private static Optional<Lsn> firstUnarchived(NodeAccess access, String primary)
            throws NodeException {
        try (Session session = access.openUnlocked(primary)) {
            Rows archiver = session.query(ARCHIVED, access.timing().step());
            if ("off".equals(archiver.get(0, "mode"))) {
                return Optional.empty();
            }
            String segment = archiver.get(0, "segment");
            if (segment == null) {
                return Optional.of(Lsn.ZERO);
            }
            long size = archiver.bigint(0, "size");
            return Optional.of(
                    new Lsn(
                            (HexFormat.fromHexDigitsToLong(segment, 8, 16) << 32)
                                    + (HexFormat.fromHexDigitsToLong(segment, 16, 24) + 1) * size));
        }
    }

    private void maintain(NodeAccess access, String node, Optional<Lsn> needed) {
        Duration step = access.timing().step();
        clean.remove(node);
        access.guard().check(step);
        try (Session session = access.openUnlocked(node)) {
            if (needed.isPresent() && session.query(LIMITED, step).isTrue()) {
                session.query(
                        RetentionSlot.keep(SlotNames.ARCHIVE, needed.get(), access.spec()), step);
            } else {
                session.query(DROP, step);
                clean.add(node);
            }
        } catch (NodeException e) {
            LOG.debugf(
                    "failed to maintain the slot for unarchived WAL node=%s cause=%s",
                    node, e.getMessage());
        }
    }
}
