package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/** A {@link PatroniApi} for which no member is reachable. */
record SilentApi() implements PatroniApi {

    @Override
    public Answer switchover(
            ServerAddress api, ClusterSpec.@Nullable Role login, String from, String to) {
        return new Answer.Refused("nobody there");
    }

    @Override
    public boolean isReachable(ServerAddress api) {
        return false;
    }
}
