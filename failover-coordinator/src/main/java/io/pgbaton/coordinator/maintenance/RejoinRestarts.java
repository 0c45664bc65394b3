package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.rejoin.ReclonePolicy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Restarts a fenced old primary that is still running, or a standby that cannot follow the primary
 * with its current data, so that {@code pgbaton node prepare} rebuilds it as a standby. Raises an
 * alert if no restart is possible, if the restart fails, or if {@link ReclonePolicy} does not allow
 * replacing the standby's data.
 */
final class RejoinRestarts {

    /** How long a node has to begin its shutdown after it has handed over for a stop. */
    private static final Duration STOP_GRACE = Duration.ofMinutes(1);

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
     * @param epochs all recorded epochs
     * @param last the latest switchover request
     */
    void restartNodesThatMustRejoin(
            Topology topology,
            Evidence evidence,
            Set<String> offLine,
            Supplier<List<EpochRecord>> epochs,
            Optional<SwitchoverRequest> last) {
        for (ClusterSpec.Node node : context.spec().nodes()) {
            NodeState state = evidence.state(node.name()).orElse(null);
            if (state == null || node.name().equals(topology.primary())) {
                continue;
            }
            if (fenced(state)) {
                if (last.filter(request -> isBeingStopped(node.name(), request, topology))
                        .isEmpty()) {
                    restart(node, RestartReason.FENCED);
                }
            } else if (StreamingStandbys.follows(context.spec(), topology, node.name(), state)) {
                // A later problem is unrelated, and need not wait for the retry interval.
                restarts.forget(node.name(), Purpose.REJOIN);
                new RestartAlert(context, node.name()).clear();
            } else if (state.inRecovery() && offLine.contains(node.name())) {
                restartToReclone(node, state, epochs.get());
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
                restartToReclone(node, state, epochs);
            }
        }
    }

    /** Returns whether a restart would cancel the stop for which the node has just handed over. */
    private boolean isBeingStopped(String node, SwitchoverRequest request, Topology topology) {
        SwitchoverReport report = request.report();
        return request.precedesStop()
                && report != null
                && report.from().equals(node)
                && topology.epoch().equals(request.epoch())
                && context.clock().instant().isBefore(topology.since().plus(STOP_GRACE));
    }

    private void restartToReclone(
            ClusterSpec.Node node, NodeState state, Collection<EpochRecord> epochs) {
        Optional<String> objection =
                new ReclonePolicy(context.spec(), epochs)
                        .objection(node.name(), null, state::timeline);
        if (objection.isEmpty()) {
            restart(node, RestartReason.OFF_LINE);
        } else if (!restarts.isRestarting(node.name())) {
            alert(node, RestartReason.OFF_LINE, objection.get());
        }
    }

    private void alert(ClusterSpec.Node node, RestartReason reason, String why) {
        new RestartAlert(context, node.name())
                .raise(Severity.WARNING, reason.reported, why, reason.reclone);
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
        boolean asks = context.spec().rejoin().reclone() == ClusterSpec.Reclone.ASK;
        Optional<String> waiting =
                Optional.of(
                                "rejoin.reclone is set to ask, so pgbaton node prepare is waiting on that host")
                        .filter(_ -> reason == RestartReason.NEEDED && asks);
        restarts.startIfDue(
                new Need(node, Purpose.REJOIN, ""),
                context.restart(),
                NodeRestarts.RETRY,
                () -> {},
                problem -> problem.or(() -> waiting).ifPresent(why -> alert(node, reason, why)));
    }
}
