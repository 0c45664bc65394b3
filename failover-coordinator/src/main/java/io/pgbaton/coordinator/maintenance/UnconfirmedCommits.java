package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.Topology.Unconfirmed;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the primary's settings let it acknowledge commits without the voters of its quorum
 * rule (docs/design/failover.md, "Unconfirmed commits"). Performs no I/O. Not thread-safe.
 */
public final class UnconfirmedCommits {

    /** How long after a change of the rule an answer may still show the previous value. */
    static final Duration OUTDATED_FOR = AgedObservation.MAX_AGE.plusMillis(500);

    private final Timers timers;
    private @Nullable Topology first;

    public UnconfirmedCommits(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns the topology with the cause that the primary's last answer shows, or unchanged if it
     * shows no new one. Call this in each round without an open journal.
     *
     * @param last the primary's last answer, however old; null if there has been none
     */
    public Topology check(Topology topology, @Nullable LastAnswer last) {
        if (first == null) {
            first = topology;
        }
        Duration unchangedFor = timers.track(this, topology);
        if (last == null || last.state().inRecovery() || !topology.rule().synchronous()) {
            return topology;
        }
        // A new decider cannot wait for another answer from a primary that has stopped responding.
        boolean counts =
                unchangedFor.minus(last.age()).compareTo(OUTDATED_FOR) > 0
                        || (topology.equals(first)
                                && last.age().compareTo(AgedObservation.MAX_AGE) > 0);
        if (counts && isEdited(topology, last.state())) {
            return topology.withUnconfirmed(Unconfirmed.RULE_EDITED);
        }
        return topology.unconfirmed() == null && Boolean.TRUE.equals(last.state().commitsLocally())
                ? topology.withUnconfirmed(Unconfirmed.SYNCHRONOUS_COMMIT)
                : topology;
    }

    private static boolean isEdited(Topology topology, NodeState primary) {
        String names = primary.synchronousStandbyNames();
        return !StandbyNames.UNSATISFIABLE.matches(names)
                && !StandbyNames.isFenced(names)
                && topology.appliedRules().stream()
                        .noneMatch(rule -> rule.standbyNames().matches(names));
    }

    /** Returns the cause that remains once a rule has been confirmed on this primary, if any. */
    static @Nullable Unconfirmed remaining(Topology topology, NodeState primary) {
        Boolean local = primary.commitsLocally();
        return (local == null ? topology.unconfirmed() == Unconfirmed.SYNCHRONOUS_COMMIT : local)
                ? Unconfirmed.SYNCHRONOUS_COMMIT
                : null;
    }
}
