package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Environment.LINTERS;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs units in order, with those of the background environments in parallel with the labs.
 *
 * @param deadline no unit starts that is expected to end later, except the first, so that every run
 *     makes progress. A running unit is not interrupted.
 */
record Schedule(
        Function<Environment, UnitRunner> runners,
        Recorder recorder,
        Durations durations,
        InstantSource clock,
        Instant deadline) {

    /** Runs one unit and stores its result. Must be thread-safe. */
    interface Recorder {
        void runAndRecord(Unit unit, UnitRunner runner);
    }

    void run(List<Unit> units) {
        CompletableFuture<?> background =
                CompletableFuture.allOf(
                        start(units, environment -> environment == LINTERS),
                        start(
                                units,
                                environment ->
                                        environment.inBackground() && environment != LINTERS));
        try {
            run(units, environment -> !environment.inBackground() && !environment.exclusive());
        } finally {
            background.join();
        }
        run(units, Environment::exclusive);
    }

    private CompletableFuture<?> start(List<Unit> units, Predicate<Environment> lane) {
        return CompletableFuture.runAsync(() -> run(units, lane), Thread::startVirtualThread);
    }

    private void run(List<Unit> units, Predicate<Environment> lane) {
        for (Environment environment : Environment.values()) {
            if (lane.test(environment)) {
                run(units, environment);
            }
        }
    }

    private void run(List<Unit> units, Environment environment) {
        Duration startup = environment.startup();
        try (UnitRunner runner = runners.apply(environment)) {
            for (Unit unit : units) {
                if (unit.environment() == environment
                        && (unit.equals(units.getFirst()) || fits(unit, startup))) {
                    recorder.runAndRecord(unit, runner);
                    startup = Duration.ZERO;
                }
            }
        }
    }

    private boolean fits(Unit unit, Duration startup) {
        return !clock.instant().plus(startup).plus(durations.expected(unit)).isAfter(deadline);
    }
}
