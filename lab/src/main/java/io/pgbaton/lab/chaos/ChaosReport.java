package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.chaos.history.Violation;
import java.util.List;
import java.util.stream.Stream;

/**
 * The results of a chaos run.
 *
 * @param seed the seed that reproduces the plan
 * @param rounds the result of each round, in order
 * @param atEnd other violations: those found by verifying all earlier rounds' data, and rounds that
 *     did not complete
 * @param notInjected the planned faults that were skipped, and so were not tested
 */
public record ChaosReport(
        long seed, List<RoundResult> rounds, List<Violation> atEnd, List<NotInjected> notInjected) {

    /**
     * A planned fault that the lab cannot inject.
     *
     * @param round the round number, starting at 1
     */
    public record NotInjected(int round, FaultKind kind, String reason) {}

    public ChaosReport {
        rounds = List.copyOf(rounds);
        atEnd = List.copyOf(atEnd);
        notInjected = List.copyOf(notInjected);
    }

    /** Returns whether at least one fault was injected and no violation was found. */
    public boolean passed() {
        return !rounds.isEmpty() && violations().isEmpty();
    }

    /** Returns all violations. */
    public List<Violation> violations() {
        return Stream.concat(
                        rounds.stream().flatMap(round -> round.violations().stream()),
                        atEnd.stream())
                .toList();
    }
}
