package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import io.pgbaton.events.NodeState;
import java.util.HashSet;
import java.util.Set;

/**
 * Restarts standbys that have paused replay because a limit such as {@code max_connections} is
 * lower than their primary's, so that {@code node prepare} raises it (docs/design/failover.md,
 * "Limits that standbys must match"). Used only on the decider's thread.
 */
final class LimitRestarts {

    private final RecoveryContext context;
    private final NodeRestarts restarts;

    /** The standbys that were restarted, and have not been seen streaming and replaying since. */
    private final Set<String> down = new HashSet<>();

    LimitRestarts(RecoveryContext context, NodeRestarts restarts) {
        this.context = context;
        this.restarts = restarts;
    }

    /**
     * Restarts the standbys that are due.
     *
     * @param recovering whether a journal is open. Otherwise one standby is restarted at a time,
     *     because the others still acknowledge commits
     */
    void restartBlockedStandbys(Evidence evidence, boolean recovering) {
        down.removeIf(node -> evidence.state(node).filter(LimitRestarts::isBack).isPresent());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            String name = node.name();
            if (!evidence.hasTooLowLimit(name)
                    || !(recovering || down.isEmpty() || down.contains(name))) {
                continue;
            }
            // A pause at a later position is for another limit, and does not wait for the interval.
            String position = evidence.state(name).map(NodeState::replayLsn).orElse("");
            if (context.restart().unavailableReason().isEmpty()
                    && restarts.startIfDue(
                            new Need(node, Purpose.RAISED_LIMIT, position),
                            context.restart(),
                            NodeRestarts.RETRY)) {
                down.add(name);
            }
        }
    }

    private static boolean isBack(NodeState state) {
        return !state.replayPaused() && (state.receiver() != null || !state.inRecovery());
    }
}
