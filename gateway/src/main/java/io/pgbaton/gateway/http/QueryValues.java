package io.pgbaton.gateway.http;

import io.pgbaton.gateway.problem.Problem;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses query parameters. An invalid value throws a {@link Problem} with status 400. */
final class QueryValues {

    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,9})?) *(?:B|([kMGT])B)?");

    private QueryValues() {}

    /** Parses a size with PostgreSQL's units into bytes; empty if none is given. */
    static OptionalLong lag(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return OptionalLong.empty();
        }
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            throw new Problem(
                    400,
                    "invalid query",
                    "lag must be a number of bytes, or a size in kB, MB, GB or TB, such as 10MB.");
        }
        int power = size.group(2) == null ? 0 : "kMGT".indexOf(size.group(2)) + 1;
        return OptionalLong.of(
                Math.round(Math.scalb(Double.parseDouble(size.group(1)), 10 * power)));
    }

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
