package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Handles running transactions according to the drain options of a switchover request. The wait of
 * step 1 takes place before the switchover begins, because it may be too long to block the
 * decider's thread.
 */
public final class RequestedDrain implements TransactionDrain {

    private static final Logger LOG = Logger.getLogger(RequestedDrain.class);

    /**
     * The interval at which the primary is polled while waiting for a pool, so that a failure of
     * the primary or the loss of the lease ends the wait.
     */
    private static final Duration POLL = Duration.ofMillis(20);

    private final RecoveryContext context;
    private final DrainPlan plan;
    private final String waitedFrom;
    private Duration pause;

    /**
     * Creates the drain for one switchover.
     *
     * @param waitedFrom when the wait of step 1 began, by the primary's clock
     */
    public RequestedDrain(RecoveryContext context, DrainPlan plan, String waitedFrom) {
        this.context = context;
        this.plan = plan;
        this.waitedFrom = waitedFrom;
        this.pause = plan.pause();
    }

    @Override
    public void awaitTransactions(WriteHalt standstill) throws NodeException, SwitchoverAborted {
        // Transactions that began during the wait are left to step 3. This call only aborts the
        // switchover if the node is a standby.
        standstill.awaitOrDescribeBlockers(Deadline.after(Duration.ZERO));
    }

    /**
     * With {@code --terminate}, terminates the transactions that outlasted step 1, while other
     * clients can still work.
     */
    @Override
    public void beforePause(WriteHalt standstill) throws NodeException {
        if (!plan.terminate()) {
            return;
        }
        ClientTransactions transactions = standstill.transactions();
        terminate(transactions, waitedFrom);
        if (transactions.hasSuperuserTransaction(waitedFrom)) {
            // A superuser's session can be terminated only together with all others, so do not
            // keep clients paused for the whole drain timeout.
            pause = context.timing().switchover();
        }
    }

    @Override
    public Deadline whilePaused(WriteHalt standstill, PoolPauses.PauseWatch pools, Epoch epoch)
            throws NodeException, SwitchoverAborted {
        ClientTransactions transactions = standstill.transactions();
        String pausedFrom = transactions.now();
        Deadline wait = Deadline.after(pause);
        boolean drained = wait.poll().until(() -> transactions.haveEnded(pausedFrom));
        Set<String> missing;
        do {
            missing = pools.awaitOrListUnpaused(context.spec(), epoch, Deadline.after(POLL));
            drained = transactions.haveEnded(pausedFrom) || drained;
        } while (!missing.isEmpty() && !wait.passed());
        Deadline rest = Deadline.after(context.timing().switchover());
        if (drained && missing.isEmpty()) {
            return rest;
        }
        if (!plan.terminate()) {
            throw new SwitchoverAborted(
                    missing.isEmpty()
                            ? transactions.blockingMessage(pausedFrom) + "; " + plan.advice()
                            : PoolPauses.notPausedMessage(missing, transactions, plan.advice()));
        }
        // A pool that never paused keeps starting new transactions. Do not terminate those.
        String begunBy = transactions.ago(pause.dividedBy(2));
        terminate(transactions, begunBy);
        if (transactions.hasSuperuserTransaction(begunBy)) {
            transactions.terminateAll();
        }
        pools.await(context.spec(), epoch, rest);
        return rest;
    }

    private static void terminate(ClientTransactions transactions, String begunBy)
            throws NodeException {
        Optional<String> sessions = transactions.describe(begunBy);
        if (sessions.isPresent()) {
            LOG.warnf("terminating sessions that block the switchover sessions=%s", sessions.get());
            transactions.terminate(begunBy);
        }
    }
}
