package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import org.jspecify.annotations.Nullable;

/** The requests that pgbaton sends to the REST API of a Patroni member. */
public interface PatroniApi {

    /**
     * Requests a switchover from the leader. Returns once Patroni has accepted or refused the
     * request, or after the implementation's timeout.
     *
     * @param api the address of the leader's API
     * @param login the credentials to send, or null for none
     */
    Answer switchover(ServerAddress api, ClusterSpec.@Nullable Role login, String from, String to);

    /**
     * Returns whether the API at this address sends any response. Blocks for a few seconds at most.
     */
    boolean isReachable(ServerAddress api);

    /** The result of a switchover request. */
    sealed interface Answer {

        /**
         * Patroni accepted the request. Its keys in etcd show whether the switchover is complete or
         * still in progress.
         */
        record Taken() implements Answer {}

        /**
         * The request was refused or could not be sent, so no switchover takes place.
         *
         * @param why the reason, in Patroni's words if it answered, with the remedy if one is known
         */
        record Refused(String why) implements Answer {}

        /** Patroni may or may not have accepted the request. Its keys in etcd will show which. */
        record Unknown(String why) implements Answer {}
    }
}
