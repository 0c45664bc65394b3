package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;

/** The reason why a pool should queue its clients instead of routing them to the primary. */
public sealed interface PauseReason {

    /** Returns a description of the reason, for use in events. */
    String text();

    /**
     * The primary is suspected to have failed. The pool pauses once per suspicion, for a limited
     * time.
     *
     * @param id the create revision of the suspicion's etcd key, which differs if the suspicion is
     *     raised again
     * @param since the time at which the suspicion was raised, by the decider's clock
     */
    record Suspected(long id, Epoch epoch, Instant since) implements PauseReason {
        @Override
        public String text() {
            return "the primary of epoch " + epoch + " is suspected to have failed";
        }

        boolean sameAs(Suspected other) {
            return id == other.id && epoch.equals(other.epoch);
        }
    }

    /**
     * A failover or switchover is in progress. The pool stays paused until it ends.
     *
     * @param epoch the epoch that the failover or switchover will seal
     * @param planned whether this is a switchover, for which the decider waits until no transaction
     *     is running
     */
    record Recovering(Epoch epoch, boolean planned) implements PauseReason {
        @Override
        public String text() {
            return (planned ? "a switchover to epoch " : "a failover to epoch ")
                    + epoch
                    + " is in progress";
        }
    }

    /**
     * The new epoch is sealed, but the pool through which this pool routes has not reached the new
     * primary yet. This pool stays paused until it has.
     */
    record Following(Epoch epoch) implements PauseReason {
        @Override
        public String text() {
            return "waiting for the pool named in via to be rerouted to the primary of epoch "
                    + epoch;
        }
    }
}
