package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.DrainPlan;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Treats running transactions as the request's options say. The wait of step 1 is over when the
 * switchover begins, because it may be too long for the decider's thread.
 */
public final class RequestedDrain implements Drain {

    private static final Logger LOG = Logger.getLogger(RequestedDrain.class);

    /**
     * While a pool is waited for, the primary is polled this often, so that its failure or the
     * lease's end stops the wait.
     */
    private static final Duration POLL = Duration.ofMillis(20);

    private final RecoveryContext context;
    private final DrainPlan plan;
    private final String waitedFrom;
    private Duration pause;

    /**
     * @param waitedFrom when the wait of step 1 began, by the primary's clock
     */
    public RequestedDrain(RecoveryContext context, DrainPlan plan, String waitedFrom) {
        this.context = context;
        this.plan = plan;
        this.waitedFrom = waitedFrom;
        this.pause = plan.pause();
    }

    @Override
    public void calm(Standstill standstill) throws NodeException, GivenUp {
        // Transactions that began during the wait are left to step 3. This only refuses a standby.
        standstill.blocking(Deadline.after(Duration.ZERO));
    }

    /** Transactions that outlasted step 1 are terminated while other clients still work. */
    @Override
    public void beforePause(Standstill standstill) throws NodeException {
        if (!plan.terminate()) {
            return;
        }
        ClientTransactions transactions = standstill.transactions();
        terminate(transactions, waitedFrom);
        if (transactions.ofSuperuser(waitedFrom)) {
            // It can be terminated only together with all others, so do not queue clients for it.
            pause = context.timing().switchover();
        }
    }

    @Override
    public Deadline whilePaused(Standstill standstill, PoolPauses.Look pools, Epoch epoch)
            throws NodeException, GivenUp {
        ClientTransactions transactions = standstill.transactions();
        String pausedFrom = transactions.now();
        Deadline wait = Deadline.after(pause);
        boolean drained = wait.poll().until(() -> transactions.ended(pausedFrom));
        Set<String> missing;
        do {
            missing = pools.missing(context.spec(), epoch, Deadline.after(POLL));
            drained = transactions.ended(pausedFrom) || drained;
        } while (!missing.isEmpty() && !wait.passed());
        Deadline rest = Deadline.after(context.timing().switchover());
        if (drained && missing.isEmpty()) {
            return rest;
        }
        if (!plan.terminate()) {
            throw new GivenUp(
                    missing.isEmpty()
                            ? transactions.blocking(pausedFrom) + "; " + plan.advice()
                            : PoolPauses.notPaused(missing, transactions, plan.advice()));
        }
        // A pool that never paused starts new transactions all the time: those are spared.
        String begunBy = transactions.ago(pause.dividedBy(2));
        terminate(transactions, begunBy);
        if (transactions.ofSuperuser(begunBy)) {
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
