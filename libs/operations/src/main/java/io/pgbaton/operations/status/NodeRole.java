package io.pgbaton.operations.status;

import com.fasterxml.jackson.annotation.JsonValue;

/** A node's role in {@link ClusterStatus}. The labels are JSON values, and must not change. */
public enum NodeRole {
    /** The recorded primary or, if etcd provides none, the only writable node. */
    PRIMARY("primary"),
    /** The recorded primary, which reports that it is in recovery. */
    PRIMARY_IN_RECOVERY("primary, in recovery"),
    STANDBY("standby"),
    /** The promoted candidate of a failover or switchover that is not complete yet. */
    NEW_PRIMARY("new primary"),
    /** A node that is not in recovery although it is not the primary. */
    OLD_PRIMARY("old primary"),
    /** The node does not respond, and etcd provides no topology. */
    UNKNOWN("-");

    private final String label;

    NodeRole(String label) {
        this.label = label;
    }

    /** Returns whether the node is the cluster's primary, whether or not it is in recovery. */
    boolean isPrimary() {
        return this == PRIMARY || this == PRIMARY_IN_RECOVERY;
    }

    @JsonValue
    @Override
    public String toString() {
        return label;
    }
}
