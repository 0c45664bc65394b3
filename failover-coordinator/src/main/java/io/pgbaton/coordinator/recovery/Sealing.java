package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.RecoveryCompleted;
import io.pgbaton.events.TopologyChanged;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the topology, the hold and the events that result from sealing an epoch. */
public final class Sealing {

    /**
     * The minimum untimed duration that is reported as a step. A smaller difference is due to
     * rounding, or to the time that etcd took to store the seal.
     */
    private static final Duration MIN_REPORTED_STEP = Duration.ofMillis(100);

    private static final int FAILOVERS_BEFORE_HOLD = 3;

    private Sealing() {}

    /** Returns a topology in which the given quorum rule applies from now on. */
    public static Topology topology(
            RecoveryContext context, QuorumRule rule, int timeline, String why) {
        return new Topology(
                rule.epoch(), rule.primary(), rule, null, timeline, context.clock().instant(), why);
    }

    /**
     * Returns the hold that blocks automatic failovers after this recovery, or null if there is
     * none.
     *
     * @param epochs all recorded epochs, in which this recovery is not sealed yet
     */
    static @Nullable Hold hold(
            ClusterSpec.Failover settings,
            Journal journal,
            Collection<EpochRecord> epochs,
            Instant now) {
        if (journal.kind() != Journal.Kind.FAILOVER || settings.holdDuration().isZero()) {
            return null;
        }
        String reason = "failed over to epoch " + journal.epoch();
        if (settings.blockAfter() == null) {
            long recent = 1 + countFailovers(epochs, now.minus(ClusterSpec.Failover.REPEAT_WINDOW));
            if (recent < FAILOVERS_BEFORE_HOLD) {
                return null;
            }
            reason +=
                    ", which makes %d failovers within %d minutes"
                            .formatted(recent, ClusterSpec.Failover.REPEAT_WINDOW.toMinutes());
        }
        return new Hold(
                Hold.Kind.AFTER_FAILOVER,
                "pgbaton",
                reason,
                now,
                now.plus(settings.holdDuration()));
    }

    private static long countFailovers(Collection<EpochRecord> epochs, Instant since) {
        return epochs.stream()
                .filter(record -> record.outcome() == EpochRecord.Outcome.SEALED)
                .flatMap(record -> Stream.ofNullable(record.journal()))
                .filter(ended ->
                        ended.kind() == Journal.Kind.FAILOVER && ended.began().isAfter(since))
                .count();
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
