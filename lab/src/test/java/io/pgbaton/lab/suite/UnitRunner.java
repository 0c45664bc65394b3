package io.pgbaton.lab.suite;

import java.nio.file.Path;
import java.time.Duration;

/** Runs the units of one environment, one after the other. */
interface UnitRunner extends AutoCloseable {

    /** Starts the environment before its first unit. If that fails, all its units fail. */
    default void ensureStarted(Path log) {}

    /** Runs a unit with its output in the log. */
    Outcome run(Unit unit, Duration timeout, Path log);

    /** Stops the environment. */
    @Override
    void close();
}
