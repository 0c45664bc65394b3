package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.store.Lease;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;

/**
 * Checks before every step that, by the monotonic clock, the decider's lease will outlast the
 * step's timeout plus a margin (I1).
 */
public record LeaseGuard(Lease lease, Duration margin) implements StepGuard {

    @Override
    public void check(Duration step) {
        Duration left = lease.remaining();
        if (left.compareTo(step.plus(margin)) < 0) {
            throw new LeadershipLost(
                    "the decider's lease expires in "
                            + left.toMillis()
                            + " ms, too soon for the next step");
        }
    }
}
