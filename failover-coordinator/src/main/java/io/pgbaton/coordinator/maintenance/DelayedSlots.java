package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Keeps the WAL that a delayed standby has not received yet on every promotable node, in the slot
 * {@code pgbaton_delayed_<node>}. After a role change such a standby does not stream until its
 * delay has passed, and the role may change again meanwhile.
 */
final class DelayedSlots {

    private static final Logger LOG = Logger.getLogger(DelayedSlots.class);

    private static final String DROP_OTHERS =
            "select pg_drop_replication_slot(slot_name) from pg_replication_slots where starts_with(slot_name, '%s') and slot_name not in %s";

    private static final String NONE =
            "select count(*) = 0 from pg_replication_slots where starts_with(slot_name, '%s')"
                    .formatted(SlotNames.DELAYED);

    /** The nodes that are known to have none of these slots. */
    private final Set<String> clean = ConcurrentHashMap.newKeySet();

    /** Creates, advances and drops the slots on the nodes that answer. */
    void maintain(NodeAccess access, Evidence evidence) {
        for (ClusterSpec.Node node : access.spec().nodes()) {
            if (evidence.state(node.name()).isPresent()) {
                try {
                    maintain(access, node, evidence);
                } catch (NodeException e) {
                    LOG.debugf(
                            "failed to maintain the slots for delayed standbys node=%s cause=%s",
                            node.name(), e.getMessage());
                }
            }
        }
    }

    private void maintain(NodeAccess access, ClusterSpec.Node node, Evidence evidence)
            throws NodeException {
        Map<String, Lsn> needed = new TreeMap<>();
        List<String> kept = new ArrayList<>(List.of(""));
        for (ClusterSpec.Node other : access.spec().nodes()) {
            NodeState state = evidence.state(other.name()).orElse(null);
            if (!node.promotable() || other.equals(node)) {
                continue;
            }
            if (state == null
                    || Boolean.TRUE.equals(state.delayed())
                    || (state.inRecovery() && state.receiver() == null)) {
                // A standby that is down, or still catching up, keeps its existing slot.
                kept.add(SlotNames.forDelayedStandby(other.name()));
            }
            if (state != null && Boolean.TRUE.equals(state.delayed())) {
                needed.put(SlotNames.forDelayedStandby(other.name()), neededLsn(state));
            }
        }
        if (needed.isEmpty() && clean.contains(node.name())) {
            return;
        }
        clean.remove(node.name());
        Duration step = access.timing().step();
        access.guard().check(step);
        try (Session session = access.openUnlocked(node.name())) {
            session.query(DROP_OTHERS.formatted(SlotNames.DELAYED, Sql.literals(kept)), step);
            for (Map.Entry<String, Lsn> slot : needed.entrySet()) {
                session.query(
                        RetentionSlot.keep(slot.getKey(), slot.getValue(), access.spec()), step);
            }
            if (needed.isEmpty() && (kept.size() == 1 || session.query(NONE, step).isTrue())) {
                clean.add(node.name());
            }
        }
    }

    /**
     * Returns the LSN from which a standby needs WAL. This is its receive position while it
     * streams, and otherwise its replay position, because received WAL may extend past a fork and
     * is then set aside.
     */
    private static Lsn neededLsn(NodeState state) {
        String lsn =
                state.receiver() == null || state.receiveLsn() == null
                        ? state.replayLsn()
                        : state.receiveLsn();
        return lsn == null ? Lsn.ZERO : Lsn.parse(lsn);
    }
}
