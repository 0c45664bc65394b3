package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.DrainPlan;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a switchover that depend on how it treats running transactions (docs/failover.md,
 * "Switchover"). Used by one thread, for one switchover.
 */
public interface Drain {

    /**
     * Runs switchover step 1 in the primary's locked session: waits for the running transactions to
     * end. Changes nothing.
     */
    void calm(Standstill standstill) throws NodeException, GivenUp;

    /** Runs once the switchover has a journal, before the pools pause. */
    default void beforePause(Standstill standstill) throws NodeException {}

    /**
     * Runs switchover step 3: waits until the pools are paused and the running transactions have
     * ended.
     *
     * @return the deadline for steps 4 to 7
     */
    Deadline whilePaused(Standstill standstill, PoolPauses.Look pools, Epoch epoch)
            throws NodeException, GivenUp;

    /**
     * Returns the behavior for a request without drain options: wait until the coordinator's
     * switchover deadline, and terminate no session.
     */
    static Drain usual(RecoveryContext context) {
        return new Drain() {
            @Override
            public void calm(Standstill standstill) throws NodeException, GivenUp {
                await(standstill, Deadline.after(context.timing().switchover()));
            }

            @Override
            public Deadline whilePaused(Standstill standstill, PoolPauses.Look pools, Epoch epoch)
                    throws NodeException, GivenUp {
                Deadline deadline = Deadline.after(context.timing().switchover());
                Set<String> missing = pools.missing(context.spec(), epoch, deadline);
                if (!missing.isEmpty()) {
                    throw new GivenUp(
                            PoolPauses.notPaused(
                                    missing, standstill.transactions(), DrainPlan.ADVICE));
                }
                await(standstill, deadline);
                return deadline;
            }

            private void await(Standstill standstill, Deadline deadline)
                    throws NodeException, GivenUp {
                Optional<String> blocking = standstill.blocking(deadline);
                if (blocking.isPresent()) {
                    throw new GivenUp(blocking.get() + "; " + DrainPlan.ADVICE);
                }
            }
        };
    }
}
