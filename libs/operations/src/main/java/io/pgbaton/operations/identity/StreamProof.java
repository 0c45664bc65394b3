package io.pgbaton.operations.identity;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.connect.node.NodeException;
import java.util.function.LongConsumer;

/**
 * Proves, by reading only, that a standby receives the WAL of a primary right now. The standby must
 * reach the position that the primary had flushed before, and must not be past the position that
 * the primary has flushed afterwards. A copy that follows another primary could fall into one such
 * interval by chance, so the check is repeated.
 *
 * @param sleep waits for the given number of milliseconds
 */
record StreamProof(LongConsumer sleep) {

    private static final int ROUNDS = 3;
    private static final int POLLS = 40;
    private static final long POLL_MILLIS = 50;

    /** Returns whether the standby streams the primary's WAL, and has caught up with it. */
    boolean verify(Server standby, Server primary) throws NodeException {
        if (!standby.facts().standby()
                || primary.facts().standby()
                || !standby.facts().system().equals(primary.facts().system())) {
            return false;
        }
        for (int round = 0; round < ROUNDS; round++) {
            if (round > 0) {
                sleep.accept(POLL_MILLIS);
            }
            if (!tracks(standby, primary)) {
                return false;
            }
        }
        return true;
    }

    private boolean tracks(Server standby, Server primary) throws NodeException {
        Lsn before = primary.replication().position();
        for (int poll = 0; poll < POLLS; poll++) {
            Replication state = standby.replication();
            Replication.Receiver receiver = state.receiver();
            if (receiver == null || receiver.timeline() != primary.facts().timeline()) {
                return false;
            }
            if (state.position().atLeast(before)) {
                return primary.replication().position().atLeast(state.position());
            }
            sleep.accept(POLL_MILLIS);
        }
        return false;
    }
}
