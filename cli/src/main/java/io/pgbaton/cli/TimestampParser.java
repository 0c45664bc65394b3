package io.pgbaton.cli;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses timestamps in the formats that users copy: those of PostgreSQL and its log, {@code date},
 * journalctl and pgbaton itself, and ISO 8601. Ambiguous timestamps are rejected.
 */
final class TimestampParser {

    private static final Pattern WEEKDAY =
            Pattern.compile("(?i)^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? ");

    /** Matches a time zone that follows the time of day, or the year at the end of the text. */
    private static final Pattern ZONE =
            Pattern.compile(
                    "(?<clock>:[0-9]{2}([.][0-9]{1,9})?( ?[AP]M)?( [0-9]{4})?) ?"
                            + "(?<zone>[+-][0-9]{2}(:?[0-9]{2}){0,2}|(?![AP]M)[A-Za-z]{1,5})(?= [0-9]{4}$|$)");

    private static final Pattern SECONDS = Pattern.compile("@?([0-9]{9,11})([.][0-9]{1,9})?");
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("z", Locale.ENGLISH);
    private static final Set<String> UTC = Set.of("Z", "UTC", "GMT", "UT");

    private static final List<DateTimeFormatter> FORMS =
            Stream.of("H:mm[:ss]", "h:mm[:ss]")
                    .flatMap(clock ->
                            Stream.of(
                                    form("uuuu-MM-dd['T'][ ]", clock, ""),
                                    form("d MMM uuuu ", clock, ""),
                                    form("MMM d ", clock, " uuuu")))
                    .toList();

    private TimestampParser() {}

    private static DateTimeFormatter form(String before, String clock, String after) {
        DateTimeFormatterBuilder form =
                new DateTimeFormatterBuilder()
                        .parseCaseInsensitive()
                        .appendPattern(before + clock)
                        .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true);
        return (clock.startsWith("h") ? form.appendPattern("[ ]a") : form)
                .appendPattern(after)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    /**
     * Parses a timestamp.
     *
     * @throws IllegalArgumentException if the text is invalid or ambiguous; the message says how to
     *     correct it
     */
    static Instant read(String text) {
        String plain =
                text.strip().replaceAll("\\s+", " ").replaceAll("(?<=:[0-9]{2}),(?=[0-9])", ".");
        Matcher seconds = SECONDS.matcher(plain);
        if (seconds.matches()) {
            return Instant.ofEpochSecond(Long.parseLong(seconds.group(1)));
        }
        String dated = WEEKDAY.matcher(plain).replaceFirst("");
        Matcher zone = ZONE.matcher(dated);
        if (!zone.find()) {
            local(dated, text);
            throw new IllegalArgumentException(
                    "'%s' has no time zone; add Z for UTC, or an offset such as +01:00"
                            .formatted(text));
        }
        LocalDateTime local = local(zone.replaceFirst("${clock}"), text);
        return local.toInstant(offset(zone.group("zone"), local, text));
    }

    private static LocalDateTime local(String written, String text) {
        for (DateTimeFormatter form : FORMS) {
            try {
                return LocalDateTime.parse(written, form);
            } catch (DateTimeException e) {
                // Try the next format.
            }
        }
        throw new IllegalArgumentException(
                "'%s' is not a time such as 2026-11-22T02:00:00Z".formatted(text));
    }

    private static ZoneOffset offset(String zone, LocalDateTime local, String text) {
        if (UTC.contains(zone.toUpperCase(Locale.ROOT))) {
            return ZoneOffset.UTC;
        }
        if (zone.startsWith("+") || zone.startsWith("-")) {
            return ZoneOffset.of(zone.replaceAll("(?<=[0-9]{2}):?(?=[0-9]{2})", ":"));
        }
        List<ZoneOffset> known = offsets(zone.toUpperCase(Locale.ROOT), local);
        if (known.size() == 1) {
            return known.getFirst();
        }
        throw new IllegalArgumentException(
                "'%s': %s is %s; replace it with an offset such as +01:00"
                        .formatted(
                                text,
                                zone,
                                known.isEmpty()
                                        ? "not a known time zone at that time"
                                        : "an ambiguous time zone"));
    }

    /**
     * Returns the distinct UTC offsets of all zones that use this abbreviation at the given local
     * time.
     */
    private static List<ZoneOffset> offsets(String name, LocalDateTime local) {
        return ZoneId.getAvailableZoneIds().stream()
                .map(place -> local.atZone(ZoneId.of(place)))
                .filter(there -> NAME.format(there).equals(name))
                .map(ZonedDateTime::getOffset)
                .distinct()
                .toList();
    }
}
