package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.RecoveryCompleted;
import io.pgbaton.events.TopologyChanged;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the topology, the hold and the events that result from sealing an epoch. */
public final class Sealing {

    /**
     * The minimum untimed duration that is reported as a step. A smaller difference is due to
     * rounding, or to the time that etcd took to store the seal.
     */
    private static final Duration MIN_REPORTED_STEP = Duration.ofMillis(100);

    private Sealing() {}

    /** Returns a topology in which the given quorum rule applies from now on. */
    public static Topology topology(
            RecoveryContext context, QuorumRule rule, int timeline, String why) {
        return new Topology(
                rule.epoch(), rule.primary(), rule, null, timeline, context.clock().instant(), why);
    }

    /**
     * Returns the hold that blocks automatic failovers for {@code failover.blockAfter} after a
     * failover. Returns null after a switchover, or if that setting is zero.
     */
    static @Nullable Hold hold(RecoveryContext context, Journal journal) {
        Duration block = context.spec().failover().blockAfter();
        if (journal.kind() != Journal.Kind.FAILOVER || block.isZero()) {
            return null;
        }
        Instant now = context.clock().instant();
        return new Hold(
                Hold.Kind.AFTER_FAILOVER,
                "pgbaton",
                "failed over to epoch " + journal.epoch(),
                now,
                now.plus(block));
    }

    /** Publishes the new topology, and the event that the recovery has completed. */
    public static void publish(
            RecoveryContext context,
            Topology topology,
            Journal journal,
            Map<String, Long> millis,
            List<String> toRejoin,
            Instant at) {
        String cluster = context.spec().name();
        context.publishTopology(topology);
        context.events()
                .publish(
                        new RecoveryCompleted(
                                cluster,
                                topology.epoch().number(),
                                journal.kind().name(),
                                journal.oldPrimary(),
                                topology.primary(),
                                withWait(millis, Duration.between(journal.began(), at)),
                                toRejoin,
                                at));
    }

    /**
     * Returns the step durations, preceded by a step "wait" for any untimed period, so that they
     * add up to the whole recovery. A recovery that was refused for a while, or taken over by
     * another coordinator, has timed only its last attempt.
     */
    private static Map<String, Long> withWait(Map<String, Long> millis, Duration whole) {
        long untimed = whole.toMillis() - millis.values().stream().mapToLong(Long::longValue).sum();
        if (untimed < MIN_REPORTED_STEP.toMillis()) {
            return millis;
        }
        Map<String, Long> all = new LinkedHashMap<>();
        all.put("wait", untimed);
        millis.forEach((step, took) -> all.merge(step, took, Long::sum));
        return all;
    }

    /** Returns the event that announces a topology. */
    static TopologyChanged topologyEvent(ClusterSpec spec, Topology topology) {
        return new TopologyChanged(
                spec.name(),
                topology.epoch().number(),
                topology.primary(),
                topology.timeline(),
                List.copyOf(topology.rule().voters()),
                topology.effectiveRule().n(),
                topology.effectiveRule().n() < spec.durability().synchronousStandbys()
                        || topology.rule().voters().size() < spec.nodes().size() - 1,
                topology.since(),
                topology.why());
    }
}
