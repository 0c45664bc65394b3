package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.ReplayBacklog;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replay that a change of the primary has to wait for. A voter counts for I3, and can stream
 * from the new primary, only after it has replayed all of its WAL [T15].
 *
 * @param node the slowest of the standbys that are needed
 */
public record ReplayWait(String node, ReplayBacklog backlog) {

    private static final Comparator<ReplayWait> FASTEST_FIRST =
            Comparator.comparing(
                            (ReplayWait wait) -> wait.backlog().remaining(),
                            Comparator.nullsLast(Comparator.<Duration>naturalOrder()))
                    .thenComparing(ReplayWait::node);

    /**
     * Returns the wait, or empty if enough voters are not lagging. Also returns empty if too few
     * voters respond, because waiting for replay would not help then.
     */
    public static Optional<ReplayWait> of(Collection<QuorumRule> rules, Evidence evidence) {
        Set<String> ready = new TreeSet<>();
        List<ReplayWait> lagging = new ArrayList<>();
        rules.stream()
                .flatMap(rule -> rule.voters().stream())
                .distinct()
                .filter(voter -> evidence.state(voter).filter(NodeState::inRecovery).isPresent())
                .forEach(voter ->
                        evidence.backlog(voter)
                                .ifPresentOrElse(
                                        backlog -> lagging.add(new ReplayWait(voter, backlog)),
                                        () -> ready.add(voter)));
        if (Quorum.hasEnoughRevoked(rules, ready)) {
            return Optional.empty();
        }
        lagging.sort(FASTEST_FIRST);
        for (ReplayWait next : lagging) {
            ready.add(next.node());
            if (Quorum.hasEnoughRevoked(rules, ready)) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    /** Returns one clause for operators. */
    public String describe() {
        return node + " " + reason();
    }

    /** Returns the same clause without the node's name. */
    public String reason() {
        return "must first replay " + backlog.describe();
    }
}
