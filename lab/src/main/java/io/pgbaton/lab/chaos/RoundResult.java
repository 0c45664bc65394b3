package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.PlannedFault;
import io.pgbaton.lab.chaos.history.HistoryJudgement;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one chaos round.
 *
 * @param number the round number, starting at 1
 * @param injected the injected faults and their targets
 * @param outcome how the cluster handled the faults
 * @param refusals the reason codes of the refusals during the round
 * @param moved the old and new primary, if the primary changed
 * @param gap the longest time without an acknowledged insert through the pool
 * @param directGap the same for clients that connect directly
 * @param healing the time from the removal of the last fault until the cluster was healthy, or
 *     empty if it did not recover
 * @param judgement the verification result of the appends and reads, or empty if the primary could
 *     not be read
 * @param violations all violations in this round
 * @param folder the directory that contains the round's history
 */
public record RoundResult(
        int number,
        List<Injected> injected,
        Outcome outcome,
        List<String> refusals,
        Optional<String> moved,
        Duration gap,
        Duration directGap,
        Optional<Duration> healing,
        Optional<HistoryJudgement> judgement,
        List<Violation> violations,
        Path folder) {

    private static final Set<Kind> LOSSES =
            Set.of(
                    Kind.LOST_WRITE,
                    Kind.LOST_INSERT,
                    Kind.LOST_CANCELED_INSERT,
                    Kind.LOST_SUBSCRIBED_ROW);

    /** An injected fault and its target. */
    public record Injected(PlannedFault planned, String target) {}

    /** How the cluster handled a round's faults. */
    public enum Outcome {
        /**
         * Clients were served during the fault, after a failover or because it did not affect them.
         */
        RECOVERED,
        /** Clients waited until the fault was removed, and no failover was refused. */
        WAITED,
        /** A promotion was refused, and clients waited until the fault was removed. */
        REFUSED,
        /** All faults were removed, but the cluster did not become healthy in time. */
        STUCK
    }

    public RoundResult {
        injected = List.copyOf(injected);
        refusals = List.copyOf(refusals);
        violations = List.copyOf(violations);
    }

    /** Returns the kinds of this round's faults, for display. */
    public String kinds() {
        List<String> kinds = new ArrayList<>();
        injected.forEach(one -> kinds.add(one.planned().kind().label()));
        return String.join(" + ", kinds);
    }

    /** Returns the number of acknowledged writes that were lost. */
    public long lost() {
        return violations.stream().filter(v -> LOSSES.contains(v.kind())).count();
    }

    /** Returns whether the round had no violations. */
    public boolean clean() {
        return violations.isEmpty();
    }
}
