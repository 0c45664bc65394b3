package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.status.NodeCondition.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Combines the observations of one node from several vantages. The most frequent outcome wins; in a
 * tie, the worse one does.
 */
final class NodeObservations {

    /** The age at which an observation is ignored as outdated. */
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    /** A start or stop that takes this long is shown with its duration. */
    private static final Duration SLOW_THRESHOLD = Duration.ofSeconds(5);

    private static final List<ProbeOutcome> WORST_FIRST =
            List.of(
                    ProbeOutcome.REFUSED,
                    ProbeOutcome.SILENT,
                    ProbeOutcome.RESTARTING,
                    ProbeOutcome.REJECTED,
                    ProbeOutcome.ANSWERED);

    private final List<NodeObserved> fresh;
    private final int vantages;

    /**
     * Keeps the newest observation from each vantage, unless it is outdated.
     *
     * @param vantages the expected number of vantages
     */
    NodeObservations(Collection<NodeObserved> seen, int vantages, Instant now) {
        Map<String, NodeObserved> newest =
                seen.stream()
                        .filter(o -> Duration.between(o.at(), now).compareTo(MAX_AGE) < 0)
                        .collect(
                                Collectors.toMap(
                                        NodeObserved::vantage,
                                        Function.identity(),
                                        (a, b) -> a.at().isAfter(b.at()) ? a : b));
        this.fresh = newest.values().stream().toList();
        this.vantages = Math.max(vantages, fresh.size());
    }

    /** Returns the latest state that the node itself reported. */
    Optional<NodeState> lastReportedState() {
        return fresh.stream()
                .filter(o -> o.outcome() == ProbeOutcome.ANSWERED && o.state() != null)
                .max(Comparator.comparing(NodeObserved::at))
                .map(NodeObserved::state);
    }

    /** Returns whether the node responds, according to most of the reporting vantages. */
    boolean responds() {
        return prevailing() == ProbeOutcome.ANSWERED;
    }

    /**
     * Returns the node's state, with the number of vantages that observe it unless all see the node
     * respond.
     */
    NodeCondition state(boolean knownPrimary) {
        ProbeOutcome outcome = prevailing();
        if (outcome == null) {
            return new NodeCondition(Kind.UNKNOWN, seenBy(0));
        }
        long agreeing = fresh.stream().filter(o -> o.outcome() == outcome).count();
        String seenBy =
                outcome == ProbeOutcome.ANSWERED && agreeing == vantages ? "" : seenBy(agreeing);
        return switch (outcome) {
            case REFUSED -> new NodeCondition(Kind.DOWN, seenBy);
            case SILENT -> new NodeCondition(Kind.SILENT, seenBy);
            case RESTARTING -> new NodeCondition(Kind.RESTARTING, seenBy + slowRestart());
            case REJECTED -> new NodeCondition(Kind.REJECTS_MONITOR, seenBy);
            case ANSWERED ->
                    lastReportedState()
                            .map(s -> conditionOf(s, knownPrimary, seenBy))
                            .orElseGet(() -> new NodeCondition(Kind.UP, seenBy));
        };
    }

    /** Returns the duration of a long start or stop, with the server's own description of it. */
    private String slowRestart() {
        return fresh.stream()
                .filter(o ->
                        o.outcome() == ProbeOutcome.RESTARTING
                                && o.outcomeAgeMillis() >= SLOW_THRESHOLD.toMillis())
                .max(Comparator.comparingLong(NodeObserved::outcomeAgeMillis))
                .map(o ->
                        ", for %d s%s"
                                .formatted(
                                        o.outcomeAgeMillis() / 1000,
                                        o.detail() == null ? "" : ": " + o.detail()))
                .orElse("");
    }

    private String seenBy(long agreeing) {
        return " (" + agreeing + "/" + vantages + " vantages)";
    }

    /**
     * Returns whether no vantage's heartbeat has committed on the node, and at least one is
     * hanging.
     */
    private boolean heartbeatHangs() {
        List<HeartbeatOutcome> ended =
                fresh.stream()
                        .map(NodeObserved::heartbeat)
                        .filter(Objects::nonNull)
                        .map(NodeObserved.Heartbeat::outcome)
                        .toList();
        return ended.contains(HeartbeatOutcome.UNANSWERED)
                && !ended.contains(HeartbeatOutcome.COMMITTED);
    }

    private NodeCondition conditionOf(NodeState state, boolean knownPrimary, String seenBy) {
        Kind kind = state.inRecovery() ? standby(state) : primary(state, knownPrimary);
        String paused = state.inRecovery() && state.replayPaused() ? ", replay paused" : "";
        String pending = state.pendingRestart().isEmpty() ? "" : ", restart pending";
        return new NodeCondition(kind, paused + pending + seenBy);
    }

    private Kind primary(NodeState state, boolean knownPrimary) {
        if (StandbyNames.isFenced(state.synchronousStandbyNames())) {
            return Kind.FENCED;
        }
        if (state.readOnly()) {
            return Kind.READ_ONLY;
        }
        if (knownPrimary && heartbeatHangs()) {
            return Kind.WRITES_WAIT;
        }
        return knownPrimary ? Kind.WRITABLE : Kind.STRAY_WRITABLE;
    }

    private static Kind standby(NodeState state) {
        NodeState.Receiver receiver = state.receiver();
        if (receiver != null && receiver.status().equals("streaming")) {
            return Kind.STREAMING;
        }
        return Boolean.TRUE.equals(state.delayed()) && StandbyReplay.hasLocalWal(state)
                ? Kind.DELAYED
                : Kind.NOT_STREAMING;
    }

    private @Nullable ProbeOutcome prevailing() {
        Map<ProbeOutcome, Long> counts = new EnumMap<>(ProbeOutcome.class);
        fresh.forEach(o -> counts.merge(o.outcome(), 1L, Long::sum));
        ProbeOutcome prevailing = null;
        for (ProbeOutcome outcome : WORST_FIRST) {
            long count = counts.getOrDefault(outcome, 0L);
            if (count > (prevailing == null ? 0 : counts.getOrDefault(prevailing, 0L))) {
                prevailing = outcome;
            }
        }
        return prevailing;
    }
}
