package io.pgbaton.coordinator.domain;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds {@link Evidence} one observation at a time. Observations are 100 ms old by default. */
public final class EvidenceBuilder {

    private static final Duration AGE = Duration.ofMillis(100);

    private final Map<String, Map<String, AgedObservation>> byNode = new TreeMap<>();

    public EvidenceBuilder answered(String node, String... vantages) {
        return state(node, primary(), vantages);
    }

    /** Adds a series of {@code count} refused connections that has lasted for the given time. */
    public EvidenceBuilder refused(String node, int count, long lastedMillis, String... vantages) {
        return outcome(node, ProbeOutcome.REFUSED, count, lastedMillis, vantages);
    }

    public EvidenceBuilder silent(String node, long lastedMillis, String... vantages) {
        return outcome(node, ProbeOutcome.SILENT, 9, lastedMillis, vantages);
    }

    public EvidenceBuilder restarting(String node, long lastedMillis, String... vantages) {
        return outcome(node, ProbeOutcome.RESTARTING, 9, lastedMillis, vantages);
    }

    public EvidenceBuilder outcome(
            String node, ProbeOutcome outcome, int count, long lastedMillis, String... vantages) {
        for (String vantage : vantages) {
            put(seen(node, vantage, outcome, count, lastedMillis, null), AGE);
        }
        return this;
    }

    /**
     * Adds that the node has been missed for the given time, while the latest outcome has only just
     * begun.
     */
    public EvidenceBuilder missed(
            String node, ProbeOutcome outcome, long missingMillis, String... vantages) {
        for (String vantage : vantages) {
            put(seen(node, vantage, outcome, 1, 0, missingMillis, null), AGE);
        }
        return this;
    }

    public EvidenceBuilder state(String node, NodeState state, String... vantages) {
        for (String vantage : vantages) {
            put(seen(node, vantage, ProbeOutcome.ANSWERED, 9, 9000, state), AGE);
        }
        return this;
    }

    public EvidenceBuilder streaming(String... nodes) {
        for (String node : nodes) {
            state(node, standby("streaming", 10L), "a", "b", "c");
        }
        return this;
    }

    public EvidenceBuilder cutOff(String... nodes) {
        for (String node : nodes) {
            state(node, standby(null, null), "a", "b", "c");
        }
        return this;
    }

    /** Sets the age of all observations of this node that were added so far. */
    public EvidenceBuilder aged(String node, Duration age) {
        Map<String, AgedObservation> of = byNode.getOrDefault(node, Map.of());
        List.copyOf(of.values()).forEach(s -> put(s.seen(), age));
        return this;
    }

    /**
     * Adds a heartbeat outcome, and how long it has lasted, to these vantages' existing
     * observations of the node.
     */
    public EvidenceBuilder heartbeats(
            String node, HeartbeatOutcome outcome, long ageMillis, String... vantages) {
        for (String vantage : vantages) {
            heartbeat(node, vantage, new NodeObserved.Heartbeat(3, outcome, ageMillis));
        }
        return this;
    }

    public EvidenceBuilder heartbeat(
            String node, String vantage, NodeObserved.Heartbeat heartbeat) {
        AgedObservation known = known(node).get(vantage);
        if (known == null) {
            throw new IllegalStateException(vantage + " has not seen " + node);
        }
        return put(with(known.seen(), heartbeat, known.seen().stalledMillis()), known.age());
    }

    /** Adds the outcome of new logins to these vantages' existing observations of the node. */
    public EvidenceBuilder logins(String node, NodeObserved.Logins logins, String... vantages) {
        for (String vantage : vantages) {
            AgedObservation known = Objects.requireNonNull(known(node).get(vantage));
            NodeObserved seen = known.seen();
            put(
                    with(
                            seen,
                            seen.latencyMillis(),
                            seen.heartbeat(),
                            seen.stalledMillis(),
                            logins),
                    known.age());
        }
        return this;
    }

    /**
     * Makes all existing observations of the node report that it has received nothing for the given
     * time.
     */
    public EvidenceBuilder dry(String node, long stalledMillis) {
        for (AgedObservation known : List.copyOf(known(node).values())) {
            put(with(known.seen(), known.seen().heartbeat(), stalledMillis), known.age());
        }
        return this;
    }

    /**
     * Makes one vantage report that the node has received nothing for the given time, or omit that
     * value if it is null.
     */
    public EvidenceBuilder dry(String node, String vantage, @Nullable Long stalledMillis) {
        AgedObservation known = known(node).get(vantage);
        if (known == null) {
            throw new IllegalStateException(vantage + " has not seen " + node);
        }
        return put(with(known.seen(), known.seen().heartbeat(), stalledMillis), known.age());
    }

    /** Sets how long the node took to answer, in all existing observations of it. */
    public EvidenceBuilder latency(String node, double millis) {
        for (AgedObservation known : List.copyOf(known(node).values())) {
            NodeObserved seen = known.seen();
            put(
                    with(seen, millis, seen.heartbeat(), seen.stalledMillis(), seen.logins()),
                    known.age());
        }
        return this;
    }

    private Map<String, AgedObservation> known(String node) {
        return byNode.getOrDefault(node, Map.of());
    }

    public EvidenceBuilder put(NodeObserved seen, Duration age) {
        byNode.computeIfAbsent(seen.node(), n -> new TreeMap<>())
                .put(seen.vantage(), new AgedObservation(seen, age));
        return this;
    }

    public EvidenceBuilder without(String node, String vantage) {
        byNode.getOrDefault(node, new TreeMap<>()).remove(vantage);
        return this;
    }

    public Evidence evidence() {
        Map<String, Map<String, AgedObservation>> copy = new TreeMap<>();
        byNode.forEach((node, of) -> copy.put(node, Map.copyOf(of)));
        return new Evidence(copy);
    }

    public static NodeObserved seen(
            String node,
            String vantage,
            ProbeOutcome outcome,
            int count,
            long lastedMillis,
            @Nullable NodeState state) {
        boolean missed = outcome == ProbeOutcome.REFUSED || outcome == ProbeOutcome.SILENT;
        return seen(
                node, vantage, outcome, count, lastedMillis, missed ? lastedMillis : null, state);
    }

    public static NodeObserved seen(
            String node,
            String vantage,
            ProbeOutcome outcome,
            int count,
            long lastedMillis,
            @Nullable Long missingMillis,
            @Nullable NodeState state) {
        return new NodeObserved(
                "orders",
                vantage,
                node,
                Fixtures.NOW,
                outcome,
                Fixtures.NOW.minusMillis(lastedMillis),
                lastedMillis,
                count,
                missingMillis,
                1.0,
                null,
                state,
                null,
                null,
                null,
                null);
    }

    private static NodeObserved with(
            NodeObserved seen,
            NodeObserved.@Nullable Heartbeat heartbeat,
            @Nullable Long stalledMillis) {
        return with(seen, seen.latencyMillis(), heartbeat, stalledMillis, seen.logins());
    }

    private static NodeObserved with(
            NodeObserved seen,
            double latencyMillis,
            NodeObserved.@Nullable Heartbeat heartbeat,
            @Nullable Long stalledMillis,
            NodeObserved.@Nullable Logins logins) {
        return new NodeObserved(
                seen.cluster(),
                seen.vantage(),
                seen.node(),
                seen.at(),
                seen.outcome(),
                seen.outcomeSince(),
                seen.outcomeAgeMillis(),
                seen.outcomeCount(),
                seen.missingMillis(),
                latencyMillis,
                seen.detail(),
                seen.state(),
                heartbeat,
                stalledMillis,
                logins,
                null);
    }

    public static NodeState primary() {
        return state(false, false, null);
    }

    public static NodeState fenced() {
        return state(false, true, null);
    }

    /**
     * Returns a standby whose WAL receiver has this status, or that has no receiver if the status
     * is null.
     */
    public static NodeState standby(@Nullable String status, @Nullable Long lastMessageAgeMillis) {
        return state(
                true,
                false,
                status == null
                        ? null
                        : new NodeState.Receiver(
                                status, "10.0.0.1", 5432, "slot", lastMessageAgeMillis));
    }

    /** Returns a streaming standby with the given replay lag. */
    static NodeState late(double lagSeconds) {
        return new NodeState(
                true,
                1,
                null,
                null,
                null,
                false,
                false,
                "",
                null,
                "7000",
                170011,
                List.of(),
                new NodeState.Receiver("streaming", "10.0.0.1", 5432, "slot", 10L),
                List.of(),
                Map.of(),
                lagSeconds,
                null,
                null,
                null,
                null);
    }

    /**
     * Returns a standby that streams from the given address, and has recently received a message
     * from it.
     */
    public static NodeState streamsFrom(@Nullable String host, int port, String slot) {
        return state(true, false, new NodeState.Receiver("streaming", host, port, slot, 10L));
    }

    private static NodeState state(
            boolean standby, boolean readOnly, NodeState.@Nullable Receiver receiver) {
        return new NodeState(
                standby, 1, null, null, null, false, readOnly, "", null, "7000", 170011, List.of(),
                receiver, List.of(), Map.of(), null, null, null, null, null);
    }
}
