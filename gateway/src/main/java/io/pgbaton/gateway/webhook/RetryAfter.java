package io.pgbaton.gateway.webhook;

import java.net.http.HttpHeaders;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code Retry-After} header, which is a number of seconds or a date (RFC 9110, section
 * 10.2.3).
 */
final class RetryAfter {

    /**
     * The maximum delay. A longer one is taken to be a mistake, since the receiver would miss every
     * alert until then.
     */
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    private RetryAfter() {}

    /** Returns the requested delay, or null if the header is missing or invalid. */
    static @Nullable Duration of(HttpHeaders headers, Instant now) {
        String asked = headers.firstValue("Retry-After").map(String::strip).orElse("");
        if (asked.matches("[0-9]{1,9}")) {
            return shortened(Duration.ofSeconds(Long.parseLong(asked)));
        }
        try {
            Instant until = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(asked));
            return shortened(Duration.between(now, until));
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static Duration shortened(Duration asked) {
        return asked.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : asked;
    }
}
