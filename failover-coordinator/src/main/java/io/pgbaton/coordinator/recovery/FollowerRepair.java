package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Lineage;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings one standby that follows nobody back behind a sealed primary: revoked in this epoch,
 * compared, repointed (I13); what left the line is named, never forced.
 */
public final class FollowerRepair {

    private final NodeAccess access;
    private final Topology topology;

    public FollowerRepair(NodeAccess access, Topology topology) {
        this.access = access;
        this.topology = topology;
    }

    /** Null once it is sent there (or was), else what speaks against it. */
    public @Nullable NotRepointed repair(String node) {
        return repair(node, _ -> {});
    }

    /**
     * The same.
     *
     * @param ifHeld receives what was found, if the standby's replay is held
     */
    public @Nullable NotRepointed repair(String node, Consumer<HeldStandby> ifHeld) {
        DurabilityRule rule = topology.rule();
        DurabilityRule ofEpoch =
                new DurabilityRule(topology.epoch(), rule.primary(), rule.voters(), rule.n());
        try {
            Lineage line;
            try (ControlSession primary = primary(rule.primary(), node);
                    Session replication = access.replication(rule.primary())) {
                LostSlot slot = new LostSlot(access, ofEpoch);
                if (slot.keepsApart(primary, node)) {
                    return new NotRepointed(
                            "needs WAL that "
                                    + rule.primary()
                                    + " no longer keeps for it ("
                                    + slot.cause(primary, node)
                                    + ")",
                            Rejoin.How.RECLONED);
                }
                new Arming(access).slots(primary, ofEpoch);
                line = Followers.standing(new Positions(primary, replication));
            }
            return new Followers(access, ofEpoch, line, Map.of()).revokeAndSend(node, ifHeld);
        } catch (NodeException | NotRevoked | RuntimeException e) {
            return NotRepointed.passing(String.valueOf(e.getMessage()));
        }
    }

    /** For a node of the other site nobody's session is ended here. */
    private ControlSession primary(String primary, String node) throws NodeException {
        return access.spec().isFar(node)
                ? access.controlIfFree(primary)
                        .orElseThrow(
                                () ->
                                        new NodeException(
                                                NodeException.Kind.REJECTED,
                                                null,
                                                "somebody else works on " + primary))
                : access.control(primary);
    }
}
