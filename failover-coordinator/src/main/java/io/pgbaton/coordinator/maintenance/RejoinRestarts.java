package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Restarts a fenced old primary that is still running, or a standby that cannot follow the primary
 * with its current data, so that {@code pgbaton node prepare} rebuilds it as a standby. Raises an
 * alert if no restart is possible, if the restart fails, or if {@code rejoin.reclone} does not
 * allow replacing the standby's data.
 */
final class RejoinRestarts {

    private static final Logger LOG = Logger.getLogger(RejoinRestarts.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final Timers timers = new Timers(System::nanoTime);
    private final Set<String> down = ConcurrentHashMap.newKeySet();

    RejoinRestarts(RecoveryContext context) {
        this.context = context;
    }

    /** The reason why a node must be restarted. */
    private enum RestartReason {
        FENCED("is fenced but still running", ""),
        /**
         * The node is fenced, and the epoch cannot be sealed without it. Before the seal its data
         * may be the last copy, so it is re-cloned next to that data, never rewound.
         */
        NEEDED(
                "is fenced, and the new primary cannot serve clients until this node rejoins",
                " --reclone"),
        HALF("was killed in mid-promotion, and is running as a primary", ""),
        OFF_LINE("cannot follow the primary with its current data", " --reclone");

        private final String reported;
        private final String option;

        RestartReason(String reported, String option) {
            this.reported = reported;
            this.option = option;
        }
    }

    /**
     * Restarts the nodes that need to rejoin, while the primary of a sealed epoch is healthy.
     *
     * @param offLine the standbys that are recorded as having diverged from the primary, or as
     *     needing WAL that is gone
     */
    void restartNodesThatMustRejoin(Topology topology, Evidence evidence, Set<String> offLine) {
        for (ClusterSpec.Node node : context.spec().nodes()) {
            NodeState state = evidence.state(node.name()).orElse(null);
            if (state == null || node.name().equals(topology.primary())) {
                continue;
            }
            if (fenced(state)) {
                restartInBackground(topology.epoch(), node, RestartReason.FENCED);
            } else if (StreamingStandbys.follows(context.spec(), topology, node.name(), state)) {
                if (down.remove(node.name())) {
                    // The node has rejoined. A later problem is unrelated to that restart, and
                    // need not wait for the retry interval.
                    timers.postpone(node.name(), Duration.ZERO);
                }
                Alert.ofNode(context, node.name(), AlertKind.RESTART_NEEDED).clear();
            } else if (state.inRecovery() && offLine.contains(node.name())) {
                restartInBackground(topology.epoch(), node, RestartReason.OFF_LINE);
            }
        }
    }

    /**
     * Restarts voters whose acknowledgement is needed to seal the epoch of a promoted candidate or
     * a re-adopted primary, if they run as a primary or have diverged [H5] [H7].
     *
     * @param sealed the current topology
     * @param epochs all recorded epochs
     */
    void restartVotersForSeal(
            Journal open, Topology sealed, Collection<EpochRecord> epochs, Evidence evidence) {
        Set<String> voters =
                open.markerRule(sealed.rule())
                        .<Set<String>>map(QuorumRule::voters)
                        .orElse(Set.of());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            NodeState state = evidence.state(node.name()).orElse(null);
            if (state == null || !voters.contains(node.name())) {
                continue;
            }
            boolean offLine =
                    epochs.stream()
                            .filter(record -> record.epoch().equals(open.epoch()))
                            .anyMatch(record -> record.toReclone().contains(node.name()));
            if (fenced(state)) {
                restartInBackground(open.epoch(), node, RestartReason.NEEDED);
            } else if (wasChosen(node.name(), sealed, epochs) && !state.inRecovery()) {
                restartInBackground(open.epoch(), node, RestartReason.HALF);
            } else if (state.inRecovery() && offLine) {
                restartInBackground(open.epoch(), node, RestartReason.OFF_LINE);
            }
        }
    }

    private static boolean wasChosen(String node, Topology sealed, Collection<EpochRecord> epochs) {
        return Quorum.unsealed(sealed, epochs).stream()
                .map(EpochRecord::rule)
                .filter(Objects::nonNull)
                .anyMatch(rule -> rule.primary().equals(node));
    }

    private static boolean fenced(NodeState state) {
        return !state.inRecovery()
                && state.readOnly()
                && StandbyNames.isFenced(state.synchronousStandbyNames());
    }

    private void restartInBackground(Epoch epoch, ClusterSpec.Node node, RestartReason reason) {
        if (!timers.claimIfDue(node.name(), RETRY_INTERVAL)) {
            return;
        }
        down.add(node.name());
        Thread.ofVirtual().name("restart-" + node.name()).start(() -> restart(epoch, node, reason));
    }

    private void restart(Epoch epoch, ClusterSpec.Node node, RestartReason reason) {
        Optional<String> problem = restart(node, reason);
        LOG.infof(
                "restart attempted because the node %s node=%s epoch=%s error=%s",
                reason.reported, node.name(), epoch, problem.orElse("none"));
        problem.ifPresent(why -> alert(node.name(), reason, why));
    }

    private Optional<String> restart(ClusterSpec.Node node, RestartReason reason) {
        ClusterSpec spec = context.spec();
        boolean asks = spec.rejoin().reclone() != ClusterSpec.Reclone.AUTOMATIC;
        if (reason == RestartReason.OFF_LINE && asks) {
            return Optional.of("rejoin.reclone is set to ask in the cluster file");
        }
        Optional<String> problem = context.restart().run(node);
        return problem.isEmpty() && reason == RestartReason.NEEDED && asks
                ? Optional.of(
                        "rejoin.reclone is set to ask, so pgbaton node prepare is waiting on that host")
                : problem;
    }

    private void alert(String node, RestartReason reason, String why) {
        Alert.ofNode(context, node, AlertKind.RESTART_NEEDED)
                .raise(
                        Severity.WARNING,
                        "%s %s (%s): unless pgbaton node prepare is already running on that host, stop PostgreSQL there, run pgbaton node prepare --node %s --data DIRECTORY%s, and start PostgreSQL again"
                                .formatted(node, reason.reported, why, node, reason.option));
    }
}
