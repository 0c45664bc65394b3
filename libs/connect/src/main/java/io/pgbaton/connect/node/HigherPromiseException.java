package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.Promise;

/**
 * Thrown when a node has a promise to a newer decider or epoch, so this decider must not change the
 * node.
 */
public final class HigherPromiseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HigherPromiseException(String node, Promise promised, Promise ownPromise) {
        super(
                node
                        + " has a promise to a newer epoch or decider: "
                        + promised
                        + " is higher than this coordinator's "
                        + ownPromise);
    }
}
