package io.pgbaton.backup.host;

import java.time.Duration;
import java.util.stream.Stream;

/**
 * Measures how long an external program has been idle. A program uses CPU time while it reads or
 * copies data, but not while it waits for an unresponsive disk or host. Merely supervising its
 * child processes takes less than one CPU second per hour.
 */
final class Idleness {

    private static final Duration MIN_WORK_TIME = Duration.ofSeconds(1);

    private final ProcessHandle program;
    private final boolean counts;
    private Duration worked = Duration.ZERO;
    private long since = System.nanoTime();

    /**
     * Starts measuring.
     *
     * @param counts whether CPU use resets the idle time; if false, all time since the start counts
     *     as idle
     */
    Idleness(ProcessHandle program, boolean counts) {
        this.program = program;
        this.counts = counts;
    }

    /** Returns the current idle time in nanoseconds. */
    long nanos() {
        long now = System.nanoTime();
        if (counts) {
            Duration total =
                    Stream.concat(Stream.of(program), program.descendants())
                            .flatMap(process -> process.info().totalCpuDuration().stream())
                            .reduce(Duration.ZERO, Duration::plus);
            // The total decreases when one of the processes exits.
            if (total.minus(worked).abs().compareTo(MIN_WORK_TIME) >= 0) {
                worked = total;
                since = now;
            }
        }
        return now - since;
    }
}
