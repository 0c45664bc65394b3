package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import io.pgbaton.events.NodeState;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restarts a fenced old primary that is still running, or a standby that cannot follow the primary
 * with its current data, so that {@code pgbaton node prepare} rebuilds it as a standby. Raises an
 * alert if no restart is possible, if the restart fails, or if {@code rejoin.reclone} does not
 * allow replacing the standby's data.
 */
final class RejoinRestarts {

    private final RecoveryContext context;
    private final NodeRestarts restarts;

    RejoinRestarts(RecoveryContext context, NodeRestarts restarts) {
        this.context = context;
        this.restarts = restarts;
    }

    /** The reason why a node must be restarted. */
    private enum RestartReason {
        FENCED("is fenced but still running", false),
        /**
         * The node is fenced, and the epoch cannot be sealed without it. Before the seal its data
         * may be the last copy, so it is re-cloned next to that data, never rewound.
         */
        NEEDED("is fenced, and the new primary cannot serve clients until this node rejoins", true),
        HALF("was killed in mid-promotion, and is running as a primary", false),
        OFF_LINE("cannot follow the primary with its current data", true);

        private final String reported;
        private final boolean reclone;

        RestartReason(String reported, boolean reclone) {
            this.reported = reported;
            this.reclone = reclone;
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
                restart(node, RestartReason.FENCED);
            } else if (StreamingStandbys.follows(context.spec(), topology, node.name(), state)) {
                // A later problem is unrelated, and need not wait for the retry interval.
                restarts.forget(node.name(), Purpose.REJOIN);
                new RestartAlert(context, node.name()).clear();
            } else if (state.inRecovery() && offLine.contains(node.name())) {
                restart(node, RestartReason.OFF_LINE);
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
                restart(node, RestartReason.NEEDED);
            } else if (wasChosen(node.name(), sealed, epochs) && !state.inRecovery()) {
                restart(node, RestartReason.HALF);
            } else if (state.inRecovery() && offLine) {
                restart(node, RestartReason.OFF_LINE);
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

    private void restart(ClusterSpec.Node node, RestartReason reason) {
        boolean asks = context.spec().rejoin().reclone() != ClusterSpec.Reclone.AUTOMATIC;
        Consumer<String> alert =
                why ->
                        new RestartAlert(context, node.name())
                                .raise(Severity.WARNING, reason.reported, why, reason.reclone);
        if (reason == RestartReason.OFF_LINE && asks) {
            if (!restarts.isRestarting(node.name())) {
                alert.accept("rejoin.reclone is set to ask in the cluster file");
            }
            return;
        }
        Optional<String> waiting =
                Optional.of(
                                "rejoin.reclone is set to ask, so pgbaton node prepare is waiting on that host")
                        .filter(_ -> reason == RestartReason.NEEDED && asks);
        restarts.startIfDue(
                new Need(node, Purpose.REJOIN, ""),
                context.restart(),
                NodeRestarts.RETRY,
                () -> {},
                problem -> problem.or(() -> waiting).ifPresent(alert));
    }
}
