package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Lineage;
import java.util.Map;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reattaches a standby that does not follow the sealed primary: revokes it in this epoch, compares
 * its WAL with the primary's, and repoints it (I13). A standby that has diverged is reported, and
 * never repointed.
 */
public final class FollowerRepair {

    private static final Logger LOG = Logger.getLogger(FollowerRepair.class);

    private final NodeAccess access;
    private final Topology topology;

    public FollowerRepair(NodeAccess access, Topology topology) {
        this.access = access;
        this.topology = topology;
    }

    /**
     * Repoints a standby to the primary. Returns null if it now follows the primary or already did,
     * and otherwise the reason why not.
     */
    public @Nullable NotRepointed repair(String node) {
        return repair(node, _ -> {});
    }

    /**
     * Repoints a standby like {@link #repair(String)}, and also reports on a held standby.
     *
     * @param ifHeld receives the result of the comparison if the standby's replay is delayed or
     *     paused
     */
    public @Nullable NotRepointed repair(String node, Consumer<HeldStandby> ifHeld) {
        QuorumRule rule = topology.rule();
        QuorumRule ofEpoch =
                new QuorumRule(topology.epoch(), rule.primary(), rule.voters(), rule.n());
        try {
            Lineage line;
            try (ControlSession primary = openPrimarySession(rule.primary(), node);
                    Session replication = access.openReplication(rule.primary())) {
                LostSlot slot = new LostSlot(access, ofEpoch);
                if (slot.needsRecloneElseDropSlot(primary, node)) {
                    return new NotRepointed(
                            "needs WAL that "
                                    + rule.primary()
                                    + " no longer retains for it ("
                                    + slot.cause(primary, node)
                                    + ")",
                            Rejoin.How.RECLONED);
                }
                new Arming(access).recreateEpochSlots(primary, ofEpoch);
                line = Followers.lineageOfRunningPrimary(new Positions(primary, replication));
            }
            return new Followers(access, ofEpoch, line, Map.of()).revokeAndRepoint(node, ifHeld);
        } catch (NodeException | NotRevoked | RuntimeException e) {
            return NotRepointed.transientReason(Failures.reason(e, LOG));
        }
    }

    /**
     * Opens a locked session to the primary. For the repair of a node at the other site, fails if
     * the lock is taken instead of terminating the session that holds it.
     */
    private ControlSession openPrimarySession(String primary, String node) throws NodeException {
        return access.spec().isRemote(node)
                ? access.openControlIfFree(primary)
                        .orElseThrow(() ->
                                new NodeException(
                                        NodeException.Kind.REJECTED,
                                        null,
                                        "another session holds the control lock on " + primary))
                : access.openControl(primary);
    }
}
