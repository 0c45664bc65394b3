package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Restarts nodes of a site that is not active, so that {@code pgbaton node prepare} turns them into
 * standbys of the remote primary. Raises an alert if that fails.
 */
final class OwnRestarts {

    private static final Logger LOG = Logger.getLogger(OwnRestarts.class);

    /** Counts from the end of a restart, because a rewind can take hours. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final Timers timers;
    private final Executor background;

    /** The diverged standbys that were restarted successfully, and have not rejoined since. */
    private final Set<String> restarted = ConcurrentHashMap.newKeySet();

    OwnRestarts(RecoveryContext context, LongSupplier nanoTime, Executor background) {
        this.context = context;
        this.timers = new Timers(nanoTime);
        this.background = background;
    }

    /** Restarts a fenced node, which still runs as a primary but cannot acknowledge commits. */
    void restartFenced(String node) {
        restartIfDue(node, "is a former primary that is still running", "", () -> restart(node));
    }

    /** Restarts a standby that cannot follow the remote primary with its current data. */
    void restartDiverged(String node, Rejoin.How repair) {
        // Only the node's host can determine whether a rewind helps. If a restart has not fixed
        // the node, it needs a re-clone. A restart that failed proves nothing.
        boolean needsClone = repair == Rejoin.How.RECLONED || restarted.contains(node);
        boolean mayClone = context.spec().rejoin().reclone() == ClusterSpec.Reclone.AUTOMATIC;
        restartIfDue(
                node,
                "cannot follow the primary at the other site with its current data",
                needsClone ? " --reclone" : "",
                () -> {
                    if (needsClone && !mayClone) {
                        return Optional.of("rejoin.reclone is set to ask in the cluster file");
                    }
                    Optional<String> problem = restart(node);
                    if (problem.isEmpty()) {
                        restarted.add(node);
                    }
                    return problem;
                });
    }

    /**
     * Resolves a node's alert and forgets its earlier restarts, because it is now the current
     * primary or follows it. A later problem is unrelated to those restarts.
     */
    void markRejoined(String node) {
        timers.postpone(node, Duration.ZERO);
        restarted.remove(node);
        Alert.ofNode(context, node, AlertKind.RESTART_NEEDED).clear();
    }

    private Optional<String> restart(String node) {
        return context.restart().run(context.spec().nodeOrThrow(node));
    }

    /**
     * @param attempt restarts the node, or returns why it was not restarted
     */
    private void restartIfDue(
            String node, String reason, String option, Supplier<Optional<String>> attempt) {
        if (!timers.claimIfDue(node, Timers.FOREVER)) {
            return;
        }
        background.execute(() -> {
            try {
                Optional<String> problem = attempt.get();
                LOG.infof(
                        "restart attempted because the node %s node=%s error=%s",
                        reason, node, problem.orElse("none"));
                problem.ifPresent(why -> alert(node, reason, why, option));
            } finally {
                timers.postpone(node, RETRY_INTERVAL);
            }
        });
    }

    private void alert(String node, String reason, String why, String option) {
        Alert.ofNode(context, node, AlertKind.RESTART_NEEDED)
                .raise(
                        Severity.WARNING,
                        "%s %s (%s): stop its PostgreSQL, run pgbaton node prepare --node %s --data DIRECTORY%s on that host, and start PostgreSQL again"
                                .formatted(node, reason, why, node, option));
    }
}
