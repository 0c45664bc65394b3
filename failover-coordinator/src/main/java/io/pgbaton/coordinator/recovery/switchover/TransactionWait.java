package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;

/**
 * Step 1 of a switchover: waits for the transactions that run on the primary, with one query in
 * each of the decider's rounds. Meanwhile the decider keeps judging the primary, and the request
 * can be cancelled. A successor starts the wait again.
 */
public final class TransactionWait {

    private final NodeAccess access;
    private final String request;
    private final String primary;
    private final Deadline deadline;
    private final String from;

    public TransactionWait(NodeAccess access, String request, String primary, Duration timeout)
            throws NodeException {
        this.access = access;
        this.request = request;
        this.primary = primary;
        this.deadline = Deadline.after(timeout);
        this.from = transactions().now();
    }

    /** Returns whether this wait belongs to the given request and the topology's primary. */
    public boolean isFor(String id, Topology topology) {
        return request.equals(id) && primary.equals(topology.primary());
    }

    /** Returns when the wait began, by the primary's clock. */
    public String startTime() {
        return from;
    }

    /**
     * Returns whether time is left and a transaction that was running at the start of the wait is
     * still running.
     */
    public boolean shouldKeepWaiting() throws NodeException {
        return !deadline.passed() && !transactions().haveEnded(from);
    }

    /**
     * Checks that no transaction has outlasted the wait.
     *
     * @throws SwitchoverAborted with the sessions, if one has
     */
    public void requireEnded() throws NodeException, SwitchoverAborted {
        ClientTransactions transactions = transactions();
        if (!transactions.haveEnded(from)) {
            throw new SwitchoverAborted(
                    transactions.blockingMessage(from) + "; " + DrainPlan.ADVICE);
        }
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
