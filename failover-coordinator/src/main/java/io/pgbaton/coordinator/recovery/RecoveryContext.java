package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.host.CommandRestart;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.events.RecoveryAborted;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.events.RecoveryRefused;
import io.pgbaton.events.RecoveryStarted;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of a recovery, for one cluster, one term of its decider and one version of the
 * cluster file.
 *
 * @param guard the lease check before every step (I1)
 * @param clock the wall clock, used only for reporting; decisions use the monotonic clock
 */
public record RecoveryContext(
        ClusterSpec spec,
        NodeDialer dialer,
        StepGuard guard,
        Timing timing,
        EventSink events,
        Clock clock,
        NodeRestart restart,
        ReplicationRoutes routes,
        PermittedPrograms programs) {

    /** Returns a context for other nodes, which no health-monitor observes yet. */
    public RecoveryContext forOtherNodes(ClusterSpec other) {
        NodeRestart command =
                new CommandRestart(other.restart(), NodeActivity.UNOBSERVED, programs);
        return new RecoveryContext(
                other,
                dialer,
                guard,
                timing,
                events,
                clock,
                command,
                ReplicationRoutes.NONE,
                programs);
    }

    /**
     * Returns a copy of this context with another dialer. Routine checks use this so that they
     * leave the sessions reserved for a recovery alone, and also test whether new connections are
     * accepted.
     */
    public RecoveryContext withDialer(NodeDialer other) {
        return new RecoveryContext(
                spec, other, guard, timing, events, clock, restart, routes, programs);
    }

    /** Returns this context with the time limits of a planned operation at the observed latency. */
    public RecoveryContext pacedFor(Evidence evidence) {
        Timing other = timing.forLatency(evidence.slowestLatency());
        return new RecoveryContext(
                spec, dialer, guard, other, events, clock, restart, routes, programs);
    }

    /** Returns an access to the nodes on behalf of the given promise. */
    public NodeAccess access(Promise promise) {
        return new NodeAccess(dialer, spec, promise, guard, timing, routes);
    }

    List<String> nodes() {
        return spec.nodes().stream().map(ClusterSpec.Node::name).toList();
    }

    public List<String> nodesWithout(String node) {
        return nodes().stream().filter(name -> !name.equals(node)).toList();
    }

    public void publishStarted(Journal journal, boolean resumed) {
        events.publish(
                new RecoveryStarted(
                        spec.name(),
                        journal.epoch().number(),
                        journal.kind().name(),
                        journal.oldPrimary(),
                        journal.reason(),
                        resumed,
                        clock.instant()));
    }

    public void publishAborted(Journal journal, String outcome, String why) {
        events.publish(
                new RecoveryAborted(
                        spec.name(), journal.epoch().number(), outcome, why, clock.instant()));
    }

    /**
     * Publishes the event that a recovery was refused.
     *
     * @param against the blockers, by node or by pre-flight check
     */
    public void publishRefusal(
            Epoch epoch, Veto veto, String why, Map<String, String> against, Instant at) {
        events.publish(
                new RecoveryRefused(spec.name(), epoch.number(), veto.label(), why, against, at));
    }

    /** Publishes the topology: the primary and its quorum rule. */
    public void publishTopology(Topology topology) {
        events.publish(Sealing.topologyEvent(spec, topology));
    }

    public void publishAdvanced(Journal journal, @Nullable String detail) {
        Journal.Candidate candidate = journal.candidate();
        events.publish(
                new RecoveryAdvanced(
                        spec.name(),
                        journal.epoch().number(),
                        journal.phase().name(),
                        candidate == null ? null : candidate.node(),
                        detail,
                        clock.instant()));
    }
}
