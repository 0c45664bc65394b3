package io.pgbaton.cluster.text;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.LogRecord;

/**
 * Omits a log record that repeats an earlier one with the same exception. The services retry in
 * loops, so a bug would otherwise log its stack trace several times a second.
 */
public class RepeatedExceptions implements Filter {

    /** The time after which an exception that still occurs is logged again. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

    private final Map<String, Instant> loggedAt = new HashMap<>();

    @Override
    public boolean isLoggable(LogRecord record) {
        Throwable thrown = record.getThrown();
        if (thrown == null) {
            return true;
        }
        String key =
                record.getMessage()
                        + Arrays.toString(record.getParameters())
                        + thrown.getClass()
                        + List.of(thrown.getStackTrace()).hashCode();
        synchronized (loggedAt) {
            loggedAt.values()
                    .removeIf(at ->
                            Duration.between(at, record.getInstant())
                                            .abs()
                                            .compareTo(REPEAT_INTERVAL)
                                    >= 0);
            return loggedAt.putIfAbsent(key, record.getInstant()) == null;
        }
    }
}
