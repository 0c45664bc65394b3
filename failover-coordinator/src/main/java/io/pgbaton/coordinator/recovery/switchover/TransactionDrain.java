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
import org.jspecify.annotations.Nullable;

/**
 * The steps of a planned change of the primary that wait for running transactions
 * (docs/design/failover.md, "Switchover"). Used by one thread, for one switchover.
 */
public final class TransactionDrain {

    private static final Logger LOG = Logger.getLogger(TransactionDrain.class);

    /**
     * The interval at which the primary is polled while waiting for a pool, so that a failure of
     * the primary or the loss of the lease ends the wait.
     */
    private static final Duration POLL = Duration.ofMillis(20);

    private final RecoveryContext context;
    private final DrainPlan plan;
    private final @Nullable String waitedFrom;
    private Duration pause;

    /**
     * Creates the drain for one switchover.
     *
     * @param waitedFrom when a {@link TransactionWait} began, by the primary's clock; null if there
     *     was none, so that step 1 waits briefly on the calling thread
     */
    public TransactionDrain(RecoveryContext context, DrainPlan plan, @Nullable String waitedFrom) {
        this.context = context;
        this.plan = plan;
        this.waitedFrom = waitedFrom;
        this.pause = plan.pause();
    }

    /** Runs switchover step 1 in the primary's locked session. Changes nothing. */
    public void awaitTransactions(WriteHalt writeHalt) throws NodeException, SwitchoverAborted {
        if (waitedFrom != null) {
            // Transactions that began during the wait are left to step 3. This call only aborts the
            // switchover if the node is a standby.
            writeHalt.awaitOrDescribeBlockers(Deadline.after(Duration.ZERO));
            return;
        }
        Optional<String> blocking =
                writeHalt.awaitOrDescribeBlockers(Deadline.after(context.timing().switchover()));
        if (blocking.isPresent()) {
            throw new SwitchoverAborted(blocking.get() + "; " + DrainPlan.ADVICE);
        }
    }

    /**
     * With {@code --terminate}, terminates the transactions that outlasted step 1, while other
     * clients can still work.
     */
    void beforePause(WriteHalt writeHalt) throws NodeException {
        if (!plan.terminate() || waitedFrom == null) {
            return;
        }
        ClientTransactions transactions = writeHalt.transactions();
        terminate(transactions, waitedFrom);
        if (transactions.hasSuperuserTransaction(waitedFrom)) {
            // A superuser's session can be terminated only together with all others, so do not
            // keep clients paused for the whole drain timeout.
            pause = context.timing().switchover();
        }
    }

    /**
     * Runs switchover step 3: waits until the pools are paused and the running transactions have
     * ended.
     *
     * @return the deadline for steps 4 to 7
     */
    public Deadline whilePaused(WriteHalt writeHalt, PoolPauses.PauseWatch pools, Epoch epoch)
            throws NodeException, SwitchoverAborted {
        ClientTransactions transactions = writeHalt.transactions();
        String pausedFrom = transactions.now();
        Deadline wait = Deadline.after(pause);
        boolean drained = wait.poll().until(() -> transactions.haveEnded(pausedFrom));
        Set<String> missing = awaitPools(transactions, pools, epoch, wait);
        drained = transactions.haveEnded(pausedFrom) || drained;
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

    /**
     * Waits for the pools, and returns those that have not paused. The full limit applies only
     * while a long transaction explains the wait, so that a missing pool-configurator does not keep
     * the other pools paused.
     */
    private Set<String> awaitPools(
            ClientTransactions transactions,
            PoolPauses.PauseWatch pools,
            Epoch epoch,
            Deadline wait)
            throws NodeException, SwitchoverAborted {
        Duration usual = context.timing().switchover();
        Deadline unexplained = Deadline.after(usual);
        while (true) {
            Set<String> missing =
                    pools.awaitOrListUnpaused(context.spec(), epoch, Deadline.after(POLL));
            if (missing.isEmpty() || wait.passed() || unexplained.passed()) {
                return missing;
            }
            if (!transactions.haveEnded(transactions.ago(usual.dividedBy(2)))) {
                unexplained = Deadline.after(usual);
            }
        }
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
