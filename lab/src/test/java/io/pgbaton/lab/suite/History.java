package io.pgbaton.lab.suite;

import io.pgbaton.lab.suite.Outcome.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of one unit on the same sources. The latest one decides.
 *
 * @param results the results, oldest first
 * @param mayBeSkipped whether the suite accepts that a test was skipped
 */
record History(Unit unit, List<Result> results, Predicate<Problem> mayBeSkipped) {

    enum Status {
        PASSED,
        /** The unit passed after it had failed. */
        FLAKY,
        FAILED,
        NOT_RUN
    }

    Status status() {
        if (results.isEmpty()) {
            return Status.NOT_RUN;
        }
        if (!problems().isEmpty()) {
            return Status.FAILED;
        }
        return lastFailure().isPresent() ? Status.FLAKY : Status.PASSED;
    }

    boolean hasPassed() {
        return status() == Status.PASSED || status() == Status.FLAKY;
    }

    Outcome outcome() {
        return results.isEmpty() ? Outcome.EMPTY : results.getLast().outcome();
    }

    /** Returns the latest result in which a test failed. A skipped test does not count here. */
    Optional<Result> lastFailure() {
        return results.reversed().stream().filter(r -> !r.outcome().failed().isEmpty()).findFirst();
    }

    /** Returns why the latest result is not a pass. */
    List<Problem> problems() {
        Outcome outcome = outcome();
        if (!results.isEmpty() && outcome.equals(Outcome.EMPTY)) {
            return List.of(new Problem(unit.name(), "no test ran"));
        }
        return Stream.concat(
                        outcome.failed().stream(),
                        outcome.skipped().stream()
                                .filter(mayBeSkipped.negate())
                                .map(History::forbiddenSkip))
                .toList();
    }

    List<Problem> allowedSkips() {
        return outcome().skipped().stream().filter(mayBeSkipped).toList();
    }

    private static Problem forbiddenSkip(Problem skipped) {
        return new Problem(
                skipped.test(),
                "was skipped, which %s does not allow: %s"
                        .formatted(AllowedSkips.FILE, skipped.reason()));
    }
}
