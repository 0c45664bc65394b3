package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.switchover.ClientTransactions;
import java.time.Duration;
import java.util.Optional;

/**
 * Step 1 of a switchover with {@code --drain-timeout} or {@code --terminate}: waits for the
 * transactions that run on the primary, with one query in each of the decider's rounds. Meanwhile
 * the decider keeps judging the primary, and the request can be cancelled. A successor starts the
 * wait again.
 */
final class TransactionWait {

    private final NodeAccess access;
    private final String request;
    private final String primary;
    private final Deadline deadline;
    private final String from;

    TransactionWait(NodeAccess access, String request, String primary, Duration timeout)
            throws NodeException {
        this.access = access;
        this.request = request;
        this.primary = primary;
        this.deadline = Deadline.after(timeout);
        this.from = transactions().now();
    }

    /** Returns whether this wait belongs to the given request and the topology's primary. */
    boolean isFor(SwitchoverRequest other, Topology topology) {
        return request.equals(other.id()) && primary.equals(topology.primary());
    }

    /** Returns when the wait began, by the primary's clock. */
    String startTime() {
        return from;
    }

    /**
     * Returns whether time is left and a transaction that was running at the start of the wait is
     * still running.
     */
    boolean shouldKeepWaiting() throws NodeException {
        return !deadline.passed() && !transactions().haveEnded(from);
    }

    /** Names the transactions that have outlasted the wait; empty if there are none. */
    Optional<String> describeBlockers() throws NodeException {
        ClientTransactions transactions = transactions();
        return transactions.haveEnded(from)
                ? Optional.empty()
                : Optional.of(transactions.blockingMessage(from));
    }

    private ClientTransactions transactions() {
        return new ClientTransactions(
                sql -> {
                    try (Session session = access.openUnlocked(primary)) {
                        return session.query(sql, access.timing().step());
                    }
                },
                ClientTransactions.ownRoles(access.spec()));
    }
}
