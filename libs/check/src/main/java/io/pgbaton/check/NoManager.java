package io.pgbaton.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster in which no failover manager was detected. Some leave no trace in the database. */
record NoManager() implements FailoverManager {

    @Override
    public @Nullable String name() {
        return null;
    }

    @Override
    public Claim wouldFailOver(
            DiscoveredCluster discovered, List<Server> allowed, ClusterSpec spec, Notes notes) {
        notes.add(
                ReadinessFinding.weak(
                        ReadinessFinding.CLUSTER,
                        "no failover manager was detected; if there is none, writes stop until a standby is promoted by hand: install one"));
        notes.unknown(
                ReadinessFinding.CLUSTER,
                "whether a failover manager is running that leaves no trace in the database, such as Pacemaker, pgpool-II or a script: check the hosts");
        return Claim.unknown(
                "No failover manager was detected, so whether a standby would be promoted automatically is unknown.");
    }
}
