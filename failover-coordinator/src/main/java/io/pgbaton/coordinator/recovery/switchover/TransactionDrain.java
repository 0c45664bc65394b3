package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a switchover that depend on how it treats running transactions
 * (docs/design/failover.md, "Switchover"). Used by one thread, for one switchover.
 */
public interface TransactionDrain {

    /**
     * Runs switchover step 1 in the primary's locked session: waits for the running transactions to
     * end. Changes nothing.
     */
    void awaitTransactions(WriteHalt standstill) throws NodeException, SwitchoverAborted;

    /** Runs once the switchover has a journal, before the pools pause. */
    default void beforePause(WriteHalt standstill) throws NodeException {}

    /**
     * Runs switchover step 3: waits until the pools are paused and the running transactions have
     * ended.
     *
     * @return the deadline for steps 4 to 7
     */
    Deadline whilePaused(WriteHalt standstill, PoolPauses.PauseWatch pools, Epoch epoch)
            throws NodeException, SwitchoverAborted;

    /**
     * Returns the behavior for a request without drain options: wait until the coordinator's
     * switchover deadline, and terminate no session.
     */
    static TransactionDrain defaultDrain(RecoveryContext context) {
        return new TransactionDrain() {
            @Override
            public void awaitTransactions(WriteHalt standstill)
                    throws NodeException, SwitchoverAborted {
                await(standstill, Deadline.after(context.timing().switchover()));
            }

            @Override
            public Deadline whilePaused(
                    WriteHalt standstill, PoolPauses.PauseWatch pools, Epoch epoch)
                    throws NodeException, SwitchoverAborted {
                Deadline deadline = Deadline.after(context.timing().switchover());
                Set<String> missing = pools.awaitOrListUnpaused(context.spec(), epoch, deadline);
                if (!missing.isEmpty()) {
                    throw new SwitchoverAborted(
                            PoolPauses.notPausedMessage(
                                    missing, standstill.transactions(), DrainPlan.ADVICE));
                }
                await(standstill, deadline);
                return deadline;
            }

            private void await(WriteHalt standstill, Deadline deadline)
                    throws NodeException, SwitchoverAborted {
                Optional<String> blocking = standstill.awaitOrDescribeBlockers(deadline);
                if (blocking.isPresent()) {
                    throw new SwitchoverAborted(blocking.get() + "; " + DrainPlan.ADVICE);
                }
            }
        };
    }
}
