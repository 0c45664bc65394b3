package io.pgbaton.lab.suite;

import java.util.List;
import java.util.stream.Stream;

/**
 * What happened to the tests of one unit.
 *
 * @param passed the number of tests that passed; a script counts as one test
 */
record Outcome(int passed, List<Problem> failed, List<Problem> skipped) {

    static final Outcome EMPTY = new Outcome(0, List.of(), List.of());
    static final Outcome PASSED = new Outcome(1, List.of(), List.of());

    /**
     * A test that failed or was skipped.
     *
     * @param test the name of a script, {@code Class} or {@code Class#method}
     */
    record Problem(String test, String reason) {}

    static Outcome failure(String test, String reason) {
        return new Outcome(0, List.of(new Problem(test, reason)), List.of());
    }

    static Outcome skip(String test, String reason) {
        return new Outcome(0, List.of(), List.of(new Problem(test, reason)));
    }

    Outcome plus(Outcome other) {
        return new Outcome(
                passed + other.passed,
                Stream.concat(failed.stream(), other.failed.stream()).toList(),
                Stream.concat(skipped.stream(), other.skipped.stream()).toList());
    }
}
