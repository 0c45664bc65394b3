package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Drops the primary's replication slot of a node that was removed from the cluster file, once that
 * node has stopped streaming. The rule change that removes the node cannot drop a slot that is
 * still active, and the slot would then retain WAL until the next rule change. Only inactive slots
 * of the current epoch are dropped, so the session takes no lock. Thread-safe.
 */
final class RemovedNodeSlots {

    private static final Logger LOG = Logger.getLogger(RemovedNodeSlots.class);

    private static final String UNDECLARED =
            " from pg_replication_slots where starts_with(slot_name, %s) and slot_name not in %s";

    /** The declared nodes' slots at the last check that found no others. */
    private volatile List<String> verified = List.of();

    /** Drops the slots. Connects only if the epoch or the nodes changed, or a slot was active. */
    void drop(NodeAccess access, Topology topology) {
        List<String> declared =
                access.spec().allNodes().stream()
                        .map(node -> SlotNames.of(topology.epoch(), node.name()))
                        .toList();
        if (declared.equals(verified)) {
            return;
        }
        verified = List.of();
        String undeclared =
                UNDECLARED.formatted(
                        Sql.literal(SlotNames.prefix(topology.epoch())), Sql.literals(declared));
        Duration step = access.timing().step();
        try (Session session = access.openUnlocked(topology.primary())) {
            if (session.query("select count(*) = 0" + undeclared, step).isTrue()) {
                verified = declared;
                return;
            }
            access.guard().check(step);
            session.query(
                    "select pg_drop_replication_slot(slot_name)" + undeclared + " and not active",
                    step);
        } catch (NodeException e) {
            LOG.debugf(
                    "failed to drop the slots of removed nodes node=%s cause=%s",
                    topology.primary(), e.getMessage());
        }
    }
}
