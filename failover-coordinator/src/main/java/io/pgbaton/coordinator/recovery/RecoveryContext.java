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
 * What a recovery of one cluster works with, in one term of its decider and under one version of
 * the cluster file.
 *
 * @param guard asked before every step (I1)
 * @param clock for people only; decisions go by the monotonic clock
 */
public record RecoveryContext(
        ClusterSpec spec,
        NodeDialer dialer,
        StepGuard guard,
        Timing timing,
        EventSink events,
        Clock clock,
        NodeRestart restart,
        ReplicationRoutes routes) {

    /** Creates a context in which standbys resolve host names themselves. */
    public RecoveryContext(
            ClusterSpec spec,
            NodeDialer dialer,
            StepGuard guard,
            Timing timing,
            EventSink events,
            Clock clock,
            NodeRestart restart) {
        this(spec, dialer, guard, timing, events, clock, restart, ReplicationRoutes.NONE);
    }

    /** With the cluster file's own way to restart a node. */
    public RecoveryContext(
            ClusterSpec spec,
            NodeDialer dialer,
            StepGuard guard,
            Timing timing,
            EventSink events,
            Clock clock) {
        this(spec, dialer, guard, timing, events, clock, NodeRestart.by(spec.restart()));
    }

    /**
     * This context with another dialer: what is tried while all is well leaves the sessions alone
     * that are kept for a recovery, and finds out whether new ones are let in.
     */
    public RecoveryContext dialling(NodeDialer other) {
        return new RecoveryContext(spec, other, guard, timing, events, clock, restart, routes);
    }

    /** How the nodes are reached in the name of this promise. */
    public NodeAccess access(Promise promise) {
        return new NodeAccess(dialer, spec, promise, guard, timing, routes);
    }

    List<String> nodes() {
        return spec.nodes().stream().map(ClusterSpec.Node::name).toList();
    }

    List<String> nodesWithout(String node) {
        return nodes().stream().filter(name -> !name.equals(node)).toList();
    }

    public void tellStarted(Journal journal, boolean resumed) {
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

    public void tellAborted(Journal journal, String outcome, String why) {
        events.publish(
                new RecoveryAborted(
                        spec.name(), journal.epoch().number(), outcome, why, clock.instant()));
    }

    /**
     * Tells that nothing is begun.
     *
     * @param against what speaks against it, by node or by check
     */
    public void tellRefused(
            Epoch epoch, Veto veto, String why, Map<String, String> against, Instant at) {
        events.publish(
                new RecoveryRefused(spec.name(), epoch.number(), veto.label(), why, against, at));
    }

    /** Tells who is primary, by which rule. */
    public void tellTopology(Topology topology) {
        events.publish(Sealing.changed(spec, topology));
    }

    public void tellAdvanced(Journal journal, @Nullable String detail) {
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
