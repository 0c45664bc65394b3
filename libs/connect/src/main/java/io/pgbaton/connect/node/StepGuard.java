package io.pgbaton.connect.node;

import java.time.Duration;

/**
 * Verifies, before every statement that changes a node, that this decider certainly still holds the
 * lease (I1).
 */
@FunctionalInterface
public interface StepGuard {

    /**
     * Returns normally if a step of at most the given duration will end while the lease still has
     * its safety margin.
     *
     * @throws LeadershipLost otherwise; no further statement may then be sent
     */
    void check(Duration step);

    /**
     * Thrown when the lease is lost or too close to expiry, so this coordinator may no longer be
     * the decider.
     */
    final class LeadershipLost extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public LeadershipLost(String message) {
            super(message);
        }
    }
}
