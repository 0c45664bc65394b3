package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.chaos.history.Violation;
import java.util.List;
import java.util.stream.Stream;

/**
 * What came of a plan.
 *
 * @param seed gives the same plan again
 * @param rounds each round, in order
 * @param atEnd what is wrong besides: what the looks at everything found, and rounds without an end
 * @param notInjected the planned faults that were left out; they prove nothing either way
 */
public record ChaosReport(
        long seed, List<RoundResult> rounds, List<Violation> atEnd, List<NotInjected> notInjected) {

    /**
     * A planned fault that the lab cannot inject.
     *
     * @param round counts from 1
     */
    public record NotInjected(int round, FaultKind kind, String reason) {}

    public ChaosReport {
        rounds = List.copyOf(rounds);
        atEnd = List.copyOf(atEnd);
        notInjected = List.copyOf(notInjected);
    }

    /** Whether any fault was injected, and nothing was violated. */
    public boolean passed() {
        return !rounds.isEmpty() && violations().isEmpty();
    }

    /** All violations. */
    public List<Violation> violations() {
        return Stream.concat(
                        rounds.stream().flatMap(round -> round.violations().stream()),
                        atEnd.stream())
                .toList();
    }
}
