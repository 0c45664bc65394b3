package io.pgbaton.lab.suite;

import java.nio.file.Path;
import java.time.Duration;

/** Runs the units of one environment, one after the other. */
interface UnitRunner extends AutoCloseable {

    /** Runs a unit with its output in the log. The first call also starts the environment. */
    Outcome run(Unit unit, Duration timeout, Path log);

    /** Stops the environment. */
    @Override
    void close();
}
