package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Since;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Restarts nodes of a site that does not serve, so that {@code pgbaton node prepare} makes them
 * standbys of the far primary. Where that fails, an alert tells a person.
 */
final class OwnRestarts {
    static final String ALERT = "restart-needed";

    private static final Logger LOG = Logger.getLogger(OwnRestarts.class);
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final SiteContext site;
    private final Since since = new Since(System::nanoTime);

    private final Set<String> tried = new HashSet<>();

    OwnRestarts(SiteContext site) {
        this.site = site;
    }

    /** It runs as a primary, and cannot acknowledge. */
    void fenced(String node) {
        later(node, "was a primary, and still runs", "", Optional.empty());
    }

    /** It is a standby that cannot follow with the data it has. */
    void astray(String node, Rejoin.How cure) {
        // Only its host knows whether a rewind can help: one restart tells.
        boolean copied = cure == Rejoin.How.RECLONED || (since.isDue(node) && !tried.add(node));
        boolean asks = copied && site.spec().rejoin().reclone() != ClusterSpec.Reclone.AUTOMATIC;
        later(
                node,
                "cannot follow the far primary with the data it has",
                copied ? " --reclone" : "",
                asks
                        ? Optional.of("rejoin.reclone of the cluster file says ask")
                        : Optional.empty());
    }

    /**
     * It is on the line that is served: what comes next has nothing to do with an earlier restart.
     */
    void returned(String node) {
        since.postpone(node, Duration.ZERO);
        tried.remove(node);
        Alert.ofNode(site.recovery(), node, ALERT).clear();
    }

    private void later(String node, String ill, String option, Optional<String> forbidden) {
        if (!since.due(node, AGAIN)) {
            return;
        }
        Thread.ofVirtual()
                .name("restart-" + node)
                .start(
                        () -> {
                            Optional<String> trouble =
                                    forbidden.or(
                                            () ->
                                                    site.recovery()
                                                            .restart()
                                                            .run(site.spec().nodeOrThrow(node)));
                            LOG.infof(
                                    "node %s: restarted node=%s trouble=%s",
                                    ill, node, trouble.orElse("none"));
                            trouble.ifPresent(
                                    why ->
                                            Alert.ofNode(site.recovery(), node, ALERT)
                                                    .open(
                                                            "warning",
                                                            "%s %s (%s): stop its PostgreSQL, run pgbaton node prepare --node %s --data FOLDER%s there, start it"
                                                                    .formatted(
                                                                            node, ill, why, node,
                                                                            option)));
                        });
    }
}
