package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;
import java.util.Map;

/**
 * The reason why the decider does not promote a standby, based on the state that it observed last.
 *
 * @param veto the stable name of the reason
 * @param nodes the problem with each node, by node name
 */
public record Refusal(
        Epoch epoch, String veto, String reason, Map<String, String> nodes, Instant at) {

    /**
     * The veto for too few reachable voters. It also applies when too few voters acknowledge a
     * promoted candidate's marker, and {@code pgbaton node prepare} relies on that.
     */
    public static final String TOO_FEW_REACHABLE = "too-few-reachable";

    /**
     * The veto that blocks all actions while the nodes have recorded a later state than etcd has.
     * {@code pgbaton apply} asks for an operator's consent when it finds this veto.
     */
    public static final String ETCD_BEHIND = "etcd-behind";

    /** The veto of a switchover, which says nothing about a failover. */
    public static final String SWITCHOVER_REFUSED = "switchover-refused";
}
