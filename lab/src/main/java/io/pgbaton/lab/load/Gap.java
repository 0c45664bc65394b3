package io.pgbaton.lab.load;

import java.time.Duration;
import java.util.Arrays;

/** Computes the write gap: the longest time without an acknowledgment. */
final class Gap {

    private Gap() {}

    /**
     * Returns the longest interval between consecutive times, counting the start and end of the
     * window as times.
     *
     * @param times monotonic times, in any order
     * @param from the start of the window; earlier times are ignored
     * @param to the end of the window; later times are ignored
     */
    static Duration longest(long[] times, long from, long to) {
        // Compare only differences, because monotonic times may wrap around.
        long window = to - from;
        long[] within =
                Arrays.stream(times)
                        .map(time -> time - from)
                        .filter(time -> time >= 0 && time <= window)
                        .sorted()
                        .toArray();
        long longest = 0;
        long previous = 0;
        for (long time : within) {
            longest = Math.max(longest, time - previous);
            previous = time;
        }
        return Duration.ofNanos(Math.max(longest, window - previous));
    }
}
