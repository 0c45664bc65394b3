package io.pgbaton.coordinator.domain.restart;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.coordinator.domain.CandidateChoice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether every node of a rolling restart would start again and follow its primary. Has no
 * side effects.
 *
 * @param nodes the configuration that each node of the cluster would use at its next start
 * @param stops the nodes that are still to be restarted
 * @param inPlace whether the primary is restarted first, without a switchover
 */
public record RestartCheck(
        ClusterSpec spec,
        Topology topology,
        Map<String, NextStart> nodes,
        List<String> stops,
        boolean inPlace) {

    public RestartCheck {
        nodes = Map.copyOf(nodes);
        stops = List.copyOf(stops);
    }

    /** Creates the check for the usual order: the standbys, and then a switchover. */
    public RestartCheck(
            ClusterSpec spec, Topology topology, Map<String, NextStart> nodes, List<String> stops) {
        this(spec, topology, nodes, stops, false);
    }

    /**
     * Returns whether the primary must be restarted first, and can be: it lowers a limit, and
     * raises none above the value that a standby runs with.
     */
    public boolean needsPrimaryFirst() {
        NextStart primary = of(topology.primary());
        return stops.contains(topology.primary())
                && Parameters.LIMITS.stream()
                        .anyMatch(limit -> primary.nextValue(limit) < primary.currentValue(limit))
                && raisedLimit().isEmpty();
    }

    /** Returns whether a standby with a lower limit has yet to replay the primary's last start. */
    public boolean awaitsReplay(String node) {
        return Parameters.LIMITS.stream()
                        .anyMatch(limit -> of(node).nextValue(limit) < of(node).currentValue(limit))
                && !hasReplayedPrimarysStart(node);
    }

    private Optional<String> raisedLimit() {
        NextStart primary = of(topology.primary());
        return Parameters.LIMITS.stream()
                .filter(limit ->
                        standbys()
                                .anyMatch(node ->
                                        of(node).currentValue(limit) < primary.nextValue(limit)))
                .findFirst();
    }

    /**
     * Returns why no node may be stopped and what to do about it, or empty if all nodes would come
     * back.
     */
    public Optional<String> objection() {
        List<String> broken = new ArrayList<>();
        for (String node : stops) {
            List<String> problems = of(node).problems(spec.nodeOrThrow(node));
            if (!problems.isEmpty()) {
                broken.add(node + " would not come back: " + String.join(", ", problems));
            }
        }
        if (!broken.isEmpty()) {
            return Optional.of(
                    String.join("; ", broken) + "; correct that, and run pgbaton restart again");
        }
        if (inPlace) {
            return afterPrimaryRestart();
        }
        return stops.stream()
                .flatMap(node ->
                        Parameters.LIMITS.stream()
                                .flatMap(limit -> tooLowReason(node, limit).stream()))
                .findFirst()
                .or(this::noCandidate);
    }

    /** Checks the standbys against the values that the primary will run with. */
    private Optional<String> afterPrimaryRestart() {
        String primary = topology.primary();
        Optional<String> raised = raisedLimit();
        if (raised.isPresent()) {
            return Optional.of(
                    "%s is raised on %s, so the standbys must be restarted first"
                            .formatted(raised.get(), primary));
        }
        Map<String, NextStart> later = new HashMap<>(nodes);
        later.put(primary, of(primary).restarted());
        RestartCheck then = new RestartCheck(spec, topology, later, stops);
        return standbys()
                .flatMap(node ->
                        Parameters.LIMITS.stream()
                                .filter(limit ->
                                        of(node).nextValue(limit) < of(primary).nextValue(limit))
                                .flatMap(limit -> then.tooLowReason(node, limit).stream()))
                .findFirst();
    }

    /**
     * Returns the standby that the switchover has to promote so that all others can follow it, or
     * null if any will do.
     */
    public @Nullable String candidate() {
        List<String> able = candidates();
        return able.size() == promotable().size()
                ? null
                : able.stream()
                        .min(CandidateChoice.preference(spec, topology.primary()))
                        .orElse(null);
    }

    /** Returns the nodes to be restarted whose libraries and TLS files could not be checked. */
    public List<String> unchecked() {
        return stops.stream().filter(node -> !of(node).filesChecked()).toList();
    }

    /**
     * Returns why a standby's next value of a limit would prevent its start, or empty. PostgreSQL
     * compares the standby's limits with the primary's values in the WAL that the standby has
     * replayed.
     */
    private Optional<String> tooLowReason(String node, String limit) {
        String primary = topology.primary();
        long next = of(node).nextValue(limit);
        long needed = of(primary).currentValue(limit);
        if (node.equals(primary)) {
            return Optional.empty();
        }
        if (next < needed) {
            return Optional.of(
                    of(primary).nextValue(limit) <= next
                            ? primaryFirstAdvice(limit)
                            : "%1$s would not start: its %2$s would be %3$s, and a standby needs at least the %4$s that %5$s runs with; set it to %4$s or more on %1$s, or lower it on all nodes"
                                    .formatted(node, limit, next, needed, primary));
        }
        if (next < of(node).currentValue(limit) && !hasReplayedPrimarysStart(node)) {
            return Optional.of(
                    "%1$s may not start with %2$s = %3$s before it has replayed the WAL up to where %4$s started as the primary with that value; wait for its recovery_min_apply_delay to pass, and restart other nodes meanwhile with --node"
                            .formatted(node, limit, next, primary));
        }
        return Optional.empty();
    }

    private boolean hasReplayedPrimarysStart(String node) {
        Instant replayed = of(node).dataAsOf();
        Instant started = of(topology.primary()).dataAsOf();
        return replayed != null
                && started != null
                && replayed.isAfter(started)
                && replayed.isAfter(topology.since());
    }

    /**
     * Returns the advice to restart the primary first when a limit is lowered. A switchover cannot
     * lower a limit, because the new primary also runs with the old value.
     */
    private String primaryFirstAdvice(String limit) {
        String primary = topology.primary();
        long old = of(primary).currentValue(limit);
        String lowered =
                "%s is lowered from %s to %s, and a standby cannot start with less than its primary runs with"
                        .formatted(limit, old, of(primary).nextValue(limit));
        Optional<String> raised = raisedLimit();
        if (raised.isPresent()) {
            return "%s; %s is raised, which needs the opposite order. Set %s back to %s on all nodes, run pgbaton restart, and lower it afterwards"
                    .formatted(lowered, raised.get(), limit, old);
        }
        return "%1$s. Restart the primary first, which disconnects its clients: (1) pgbaton hold --reason 'restart of %2$s'; (2) restart PostgreSQL on %2$s; (3) pgbaton release; (4) pgbaton restart"
                .formatted(lowered, primary);
    }

    private Optional<String> noCandidate() {
        String primary = topology.primary();
        if (!stops.contains(primary) || promotable().isEmpty() || !candidates().isEmpty()) {
            return Optional.empty();
        }
        for (String limit : Parameters.LIMITS) {
            long next = valueAfterRestart(primary, limit);
            if (next < of(primary).currentValue(limit)
                    && promotable().stream()
                            .allMatch(node -> valueAfterRestart(node, limit) > next)) {
                return Optional.of(primaryFirstAdvice(limit));
            }
        }
        return Optional.of(
                "after the switchover some node could not follow the new primary, because a standby needs at least its primary's values: "
                        + Parameters.LIMITS.stream()
                                .filter(this::differs)
                                .map(this::values)
                                .collect(Collectors.joining("; "))
                        + "; set the same value on all nodes, reload them, and run pgbaton restart without --node");
    }

    private boolean differs(String limit) {
        return standbys()
                .anyMatch(node ->
                        valueAfterRestart(node, limit)
                                != valueAfterRestart(topology.primary(), limit));
    }

    private String values(String limit) {
        return spec.nodes().stream()
                .map(node -> valueAfterRestart(node.name(), limit) + " on " + node.name())
                .collect(Collectors.joining(", ", limit + " would be ", ""));
    }

    private List<String> candidates() {
        return promotable().stream()
                .filter(candidate ->
                        Parameters.LIMITS.stream().allMatch(limit -> isLowest(candidate, limit)))
                .toList();
    }

    private boolean isLowest(String candidate, String limit) {
        return spec.nodes().stream()
                .allMatch(node ->
                        valueAfterRestart(node.name(), limit)
                                >= valueAfterRestart(candidate, limit));
    }

    /** Returns the value that a node will run with at the end of the rolling restart. */
    private long valueAfterRestart(String node, String limit) {
        return stops.contains(node) ? of(node).nextValue(limit) : of(node).currentValue(limit);
    }

    private List<String> promotable() {
        return standbys().filter(node -> spec.nodeOrThrow(node).promotable()).toList();
    }

    private Stream<String> standbys() {
        return spec.nodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(topology.primary()));
    }

    private NextStart of(String node) {
        return Objects.requireNonNull(nodes.get(node), node);
    }
}
