package io.pgbaton.operations.identity;

import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.connect.node.NodeException;

/** The result of identifying the server at a node's declared address. */
public sealed interface IdentityResult {

    /** The server was identified as the node. */
    record Identified(ServerFacts facts, Proof proof) implements IdentityResult {}

    /**
     * A server responded, but could not be identified as the node.
     *
     * @param why a clause whose subject is that server
     * @param overridable true if proof is merely missing; false if the server is proven not to be
     *     the node
     */
    record Rejected(ServerFacts facts, String why, boolean overridable) implements IdentityResult {}

    /** No session could be opened at the address. */
    record Unreachable(NodeException cause) implements IdentityResult {}

    /** The ways to identify a server, in the order in which they are tried. */
    enum Proof {
        SAME_SERVER("the same running server"),
        SAME_ADDRESS("started at the same address"),
        START_TOKEN("started by pgbaton node prepare"),
        REPLICATION("streaming replication with an identified node"),
        FAR_STANDBY("a new standby of the other site");

        private final String text;

        Proof(String text) {
            this.text = text;
        }

        /** Returns the description that is stored and printed. */
        public String text() {
            return text;
        }
    }
}
