package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Restarts standbys that have paused replay because a limit such as {@code max_connections} is
 * lower than their primary's, so that {@code node prepare} raises it (docs/design/failover.md,
 * "Limits that standbys must match"). Used only on the decider's thread.
 */
final class LimitRestarts {

    private static final Logger LOG = Logger.getLogger(LimitRestarts.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final Timers timers;
    private final Executor background;

    /** The standbys that were restarted, and have not been seen streaming and replaying since. */
    private final Set<String> down = new HashSet<>();

    /**
     * @param nanoTime a monotonic clock
     */
    LimitRestarts(RecoveryContext context, LongSupplier nanoTime, Executor background) {
        this.context = context;
        this.timers = new Timers(nanoTime);
        this.background = background;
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
                    && timers.claimIfDue(List.of(name, position), RETRY_INTERVAL)) {
                down.add(name);
                background.execute(() -> restart(node));
            }
        }
    }

    private static boolean isBack(NodeState state) {
        return !state.replayPaused() && (state.receiver() != null || !state.inRecovery());
    }

    private void restart(ClusterSpec.Node node) {
        Optional<String> failure = context.restart().run(node);
        LOG.warnf(
                "restart attempted because a limit is lower than the primary's node=%s error=%s",
                node.name(), failure.orElse("none"));
    }
}
