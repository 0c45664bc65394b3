package io.pgbaton.gateway.http;

import io.pgbaton.gateway.problem.Problem;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** Parses query parameters. An invalid value throws a {@link Problem} with status 400. */
final class QueryValues {

    private QueryValues() {}

    static Instant since(@Nullable String text) {
        try {
            return text == null ? Instant.MIN : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new Problem(
                    400, "invalid query", "since must be a time such as 2026-11-22T02:00:00Z.");
        }
    }

    static int limit(@Nullable String text) {
        if (text == null) {
            return Integer.MAX_VALUE;
        }
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new Problem(400, "invalid query", "limit must be a number of at least 1.");
        }
        return Math.clamp(Long.parseLong(text), 1, Integer.MAX_VALUE);
    }
}
