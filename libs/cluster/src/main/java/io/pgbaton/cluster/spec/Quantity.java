package io.pgbaton.cluster.spec;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations ({@code 100ms}, {@code 15m}) and sizes ({@code 1MiB}). */
public final class Quantity {

    private static final Pattern NUMBER_UNIT = Pattern.compile("(0|[1-9][0-9]{0,14})([A-Za-z]*)");

    private static final Pattern WORDS =
            Pattern.compile(
                    "([0-9]{1,10}(?:\\.[0-9]{1,9})?)\\s*"
                            + "(us|ms|milliseconds?|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?)");

    private static final Map<String, Duration> TIMES =
            Map.of(
                    "ms", Duration.ofMillis(1),
                    "s", Duration.ofSeconds(1),
                    "m", Duration.ofMinutes(1),
                    "h", Duration.ofHours(1),
                    "d", Duration.ofDays(1));

    /**
     * The size units: PostgreSQL's own, in which kB is 1024 bytes, and the equivalent binary
     * prefixes.
     */
    private static final Map<String, Long> SIZES =
            new TreeMap<>(
                    Map.of(
                            "", 1L,
                            "B", 1L,
                            "kB", 1L << 10,
                            "KiB", 1L << 10,
                            "MB", 1L << 20,
                            "MiB", 1L << 20,
                            "GB", 1L << 30,
                            "GiB", 1L << 30));

    private Quantity() {}

    /** Parses a duration with the unit ms, s, m, h or d; returns empty for any other text. */
    public static Optional<Duration> duration(String text) {
        Matcher matcher = NUMBER_UNIT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Duration unit = TIMES.get(matcher.group(2));
        long count = Long.parseLong(matcher.group(1));
        return unit == null || count > 1_000_000_000
                ? Optional.empty()
                : Optional.of(unit.multipliedBy(count));
    }

    /**
     * Parses a duration leniently, accepting PostgreSQL's units and spelled-out ones, such as
     * {@code 15min} or {@code 2 hours}, and zero without a unit. Returns empty for any other text.
     */
    public static Optional<Duration> lenientDuration(String text) {
        if (text.strip().equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        Matcher matcher = WORDS.matcher(text.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String word = matcher.group(2);
        Duration unit =
                word.equals("us")
                        ? Duration.ofNanos(1_000)
                        : TIMES.getOrDefault(
                                word.startsWith("milli") ? "ms" : word,
                                TIMES.getOrDefault(word.substring(0, 1), Duration.ZERO));
        BigDecimal millis =
                new BigDecimal(matcher.group(1))
                        .multiply(BigDecimal.valueOf(unit.toNanos()))
                        .movePointLeft(6)
                        .stripTrailingZeros();
        return millis.scale() > 0
                ? Optional.empty()
                : duration(format(Duration.ofMillis(millis.longValue())));
    }

    /**
     * Parses a number of bytes with an optional unit (kB is 1024 bytes); returns empty for any
     * other text.
     */
    public static Optional<Long> size(String text) {
        Matcher matcher = NUMBER_UNIT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Long unit = SIZES.get(matcher.group(2));
        long count = Long.parseLong(matcher.group(1));
        return unit == null || count > Long.MAX_VALUE / unit
                ? Optional.empty()
                : Optional.of(count * unit);
    }

    /**
     * Formats a duration in the largest unit that divides it exactly, in the form that {@link
     * #duration} parses.
     */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        for (String unit : new String[] {"d", "h", "m", "s"}) {
            long each = TIMES.getOrDefault(unit, Duration.ZERO).toMillis();
            if (millis != 0 && millis % each == 0) {
                return millis / each + unit;
            }
        }
        return millis == 0 ? "0s" : millis + "ms";
    }

    /** Formats a size for people, rounded down to bytes, kB or MB as PostgreSQL counts them. */
    public static String formatSize(long bytes) {
        if (bytes < 10 << 10) {
            return bytes + (bytes == 1 ? " byte" : " bytes");
        }
        return bytes < 10 << 20 ? (bytes >> 10) + " kB" : (bytes >> 20) + " MB";
    }
}
