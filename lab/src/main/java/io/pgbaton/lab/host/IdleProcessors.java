package io.pgbaton.lab.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Waits until this machine has idle CPU capacity. Eight newly started JVMs on two cores keep
 * compiling for several seconds, a load that no real cluster has when its primary fails.
 */
public final class IdleProcessors {
    private static final Path STAT = Path.of("/proc/stat");
    private static final Duration WINDOW = Duration.ofMillis(500);
    private static final double BUSY_THRESHOLD = 0.6;

    private IdleProcessors() {}

    /**
     * The clock ticks of all CPUs since boot.
     *
     * @param idle the ticks spent idle or waiting for I/O
     */
    record Ticks(long all, long idle) {
        /** Reads the first line of {@code /proc/stat}; see proc_stat(5). */
        static Ticks parse(String line) {
            String[] fields = line.strip().split("\\s+");
            long all = 0;
            for (int i = 1; i < Math.min(fields.length, 9); i++) {
                all += Long.parseLong(fields[i]);
            }
            return new Ticks(all, Long.parseLong(fields[4]) + Long.parseLong(fields[5]));
        }

        /**
         * Returns the fraction of CPU time, from 0 to 1, that was used since an earlier reading.
         */
        double busySince(Ticks before) {
            long passed = all - before.all;
            return passed <= 0 ? 0 : 1 - (double) (idle - before.idle) / passed;
        }
    }

    /** Waits until CPU usage has been low for a short period. Returns false on timeout. */
    public static boolean await(Duration timeout) {
        Ticks[] before = {now()};
        try {
            Await.until(
                    "the CPUs to be idle",
                    timeout,
                    WINDOW,
                    () -> {
                        Ticks after = now();
                        double busy = after.busySince(before[0]);
                        boolean measured = after.all() > before[0].all();
                        before[0] = after;
                        return measured && busy < BUSY_THRESHOLD;
                    });
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    private static Ticks now() {
        try (var lines = Files.lines(STAT)) {
            return Ticks.parse(lines.findFirst().orElseThrow());
        } catch (IOException e) {
            throw new LabFailure("cannot read " + STAT, "Is /proc mounted?", e);
        }
    }
}
