package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Restarts nodes of a site that is not active, so that {@code pgbaton node prepare} turns them into
 * standbys of the remote primary. Raises an alert if that fails.
 */
final class OwnRestarts {

    private static final Logger LOG = Logger.getLogger(OwnRestarts.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final SiteContext site;
    private final Timers timers = new Timers(System::nanoTime);

    private final Set<String> tried = new HashSet<>();

    OwnRestarts(SiteContext site) {
        this.site = site;
    }

    /** Restarts a fenced node, which still runs as a primary but cannot acknowledge commits. */
    void restartFenced(String node) {
        restartInBackground(
                node, "is a former primary that is still running", "", Optional.empty());
    }

    /** Restarts a standby that cannot follow the remote primary with its current data. */
    void restartDiverged(String node, Rejoin.How repair) {
        // Only the node's host can determine whether a rewind helps. If one restart has not
        // fixed the node, it needs a re-clone.
        boolean copied = repair == Rejoin.How.RECLONED || (timers.isDue(node) && !tried.add(node));
        boolean asks = copied && site.spec().rejoin().reclone() != ClusterSpec.Reclone.AUTOMATIC;
        restartInBackground(
                node,
                "cannot follow the primary at the other site with its current data",
                copied ? " --reclone" : "",
                asks
                        ? Optional.of("rejoin.reclone is set to ask in the cluster file")
                        : Optional.empty());
    }

    /**
     * Resolves a node's alert and forgets its earlier restarts, because it is now the current
     * primary or follows it. A later problem is unrelated to those restarts.
     */
    void markRejoined(String node) {
        timers.postpone(node, Duration.ZERO);
        tried.remove(node);
        Alert.ofNode(site.recovery(), node, AlertKind.RESTART_NEEDED).clear();
    }

    private void restartInBackground(
            String node, String reason, String option, Optional<String> forbidden) {
        if (!timers.claimIfDue(node, RETRY_INTERVAL)) {
            return;
        }
        Thread.ofVirtual()
                .name("restart-" + node)
                .start(
                        () -> {
                            Optional<String> problem =
                                    forbidden.or(
                                            () ->
                                                    site.recovery()
                                                            .restart()
                                                            .run(site.spec().nodeOrThrow(node)));
                            LOG.infof(
                                    "restart attempted because the node %s node=%s error=%s",
                                    reason, node, problem.orElse("none"));
                            problem.ifPresent(
                                    why ->
                                            Alert.ofNode(
                                                            site.recovery(),
                                                            node,
                                                            AlertKind.RESTART_NEEDED)
                                                    .raise(
                                                            Severity.WARNING,
                                                            "%s %s (%s): stop its PostgreSQL, run pgbaton node prepare --node %s --data DIRECTORY%s on that host, and start PostgreSQL again"
                                                                    .formatted(
                                                                            node, reason, why, node,
                                                                            option)));
                        });
    }
}
