package io.pgbaton.cluster.spec;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Converts one YAML scalar to a typed value, or rejects it with a reason. */
interface ScalarReader<T> {

    /**
     * The maximum length of a value for which a correction is attempted. A longer text is not a
     * misspelled name or address, and would overflow the stack in the regular expressions for
     * those.
     */
    int MAX_CORRECTED = 300;

    T of(ScalarNode scalar) throws Refused;

    /** Thrown when a value is rejected. The message says why, and what to write instead. */
    final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        private final @Nullable String suggestion;

        Refused(String reason) {
            this(reason, null);
        }

        /**
         * Creates a rejection that may carry a correction.
         *
         * @param suggestion the canonical form of the value if its meaning is unambiguous; null
         *     otherwise
         */
        Refused(String reason, @Nullable String suggestion) {
            super(reason);
            this.suggestion = suggestion;
        }

        @Nullable String suggestion() {
            return suggestion;
        }
    }

    /**
     * Returns a reader that applies an additional check to the values that this reader accepts.
     *
     * @param objection a function that returns what is wrong with a value and what to write
     *     instead, or empty if the value is valid
     */
    default ScalarReader<T> rejectingIf(Function<T, Optional<String>> objection) {
        return scalar -> {
            T value = of(scalar);
            Optional<String> wrong = objection.apply(value);
            if (wrong.isPresent()) {
                throw new Refused(wrong.get());
            }
            return value;
        };
    }

    /** Returns a reader for strings that match a pattern. */
    static ScalarReader<String> text(Pattern shape, String expected) {
        return text(shape, expected, value -> null);
    }

    /**
     * Returns a reader for strings that match a pattern, which can offer a correction for other
     * strings.
     *
     * @param plain a function that returns the canonical form of a rejected string as YAML, or null
     *     if its meaning is ambiguous
     */
    static ScalarReader<String> text(
            Pattern shape, String expected, Function<String, @Nullable String> plain) {
        return scalar -> {
            String value = string(scalar);
            if (!shape.matcher(value).matches()) {
                throw new Refused(
                        "\"" + abbreviate(value) + "\" is not valid; use " + expected,
                        value.length() > MAX_CORRECTED ? null : plain.apply(value));
            }
            return value;
        };
    }

    /** Returns a reader for integers in a range. */
    static ScalarReader<Integer> integer(int least, int greatest) {
        return scalar -> {
            String value = scalar.getValue();
            if (!scalar.getTag().equals(Tag.INT) || !value.matches("0|-?[1-9][0-9]{0,17}")) {
                throw new Refused(
                        "\""
                                + abbreviate(value)
                                + "\" is not an integer; use an integer from "
                                + least
                                + " to "
                                + greatest,
                        CanonicalValue.integer(value));
            }
            long number = Long.parseLong(value);
            if (number < least || number > greatest) {
                throw new Refused(
                        number
                                + " is out of range; use a number from "
                                + least
                                + " to "
                                + greatest);
            }
            return (int) number;
        };
    }

    /** Returns a reader for {@code true} or {@code false}. */
    static ScalarReader<Boolean> bool() {
        return scalar ->
                switch (scalar.getValue()) {
                    case "true" -> true;
                    case "false" -> false;
                    default ->
                            throw new Refused(
                                    "\""
                                            + abbreviate(scalar.getValue())
                                            + "\" is neither true nor false",
                                    CanonicalValue.canonicalBoolean(scalar.getValue()));
                };
    }

    /** Returns a reader for durations in a range. */
    static ScalarReader<Duration> duration(Duration least, Duration greatest) {
        return scalar -> {
            String value = scalar.getValue();
            Duration duration =
                    Quantity.duration(value)
                            .orElseThrow(() ->
                                    new Refused(
                                            "\""
                                                    + abbreviate(value)
                                                    + "\" is not a duration; use an integer with a unit, for"
                                                    + " example 100ms, 3s, 15m, 2h",
                                            CanonicalValue.duration(value)));
            if (duration.compareTo(least) < 0 || duration.compareTo(greatest) > 0) {
                throw new Refused(
                        value
                                + " is out of range; use a duration from "
                                + Quantity.format(least)
                                + " to "
                                + Quantity.format(greatest));
            }
            return duration;
        };
    }

    /** Returns a reader for sizes in bytes. */
    static ScalarReader<Long> size() {
        return scalar ->
                Quantity.size(scalar.getValue())
                        .orElseThrow(() ->
                                new Refused(
                                        "\""
                                                + abbreviate(scalar.getValue())
                                                + "\" is not a size; use a number of bytes or an integer with"
                                                + " a unit, for example 65536, 64kB, 1MiB",
                                        CanonicalValue.size(scalar.getValue())));
    }

    /** Returns a reader for absolute file paths. It does not open the file. */
    static ScalarReader<Path> absolutePath() {
        return scalar -> {
            String value = string(scalar);
            if (!value.startsWith("/")) {
                throw new Refused(
                        "\""
                                + abbreviate(value)
                                + "\" is not an absolute path; use a path that begins with /");
            }
            if (value.endsWith("/") || value.chars().anyMatch(Character::isISOControl)) {
                throw new Refused(
                        "\""
                                + abbreviate(value)
                                + "\" is not a valid file path; it must not end with / or contain control characters");
            }
            try {
                return Path.of(value);
            } catch (InvalidPathException e) {
                throw new Refused(
                        "\"" + abbreviate(value) + "\" is not a valid path: " + e.getReason());
            }
        };
    }

    /**
     * Returns a reader for the constants of an enum, written in lower case with hyphens.
     *
     * @param later values that only a later version will support, each with advice on what to do
     *     until then
     */
    static <E extends Enum<E>> ScalarReader<E> oneOf(Class<E> type, Map<String, String> later) {
        return scalar -> {
            String value = scalar.getValue();
            String notYet = later.get(value);
            if (notYet != null) {
                throw new Refused(
                        value + " is not supported by this version of pgbaton; " + notYet);
            }
            List<String> known =
                    names(type).stream().filter(name -> !later.containsKey(name)).toList();
            int index = known.indexOf(value);
            if (index < 0) {
                String suggestion =
                        NearestName.to(value, known)
                                .map(n -> "; did you mean " + n + "?")
                                .orElse("");
                throw new Refused(
                        "\""
                                + abbreviate(value)
                                + "\" is unknown; use "
                                + String.join(" or ", known)
                                + suggestion,
                        CanonicalValue.oneOf(known, value));
            }
            return Enum.valueOf(type, value.toUpperCase(Locale.ROOT).replace('-', '_'));
        };
    }

    /** Returns the constants of an enum as they are written in a file. */
    static <E extends Enum<E>> List<String> names(Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
    }

    private static String string(ScalarNode scalar) throws Refused {
        if (!scalar.getTag().equals(Tag.STR)) {
            throw new Refused(
                    abbreviate(scalar.getValue())
                            + " has the YAML type "
                            + abbreviate(scalar.getTag().getValue().replaceFirst("(?s)^.*[:!]", ""))
                            + "; put it in quotes to make it a string");
        }
        return scalar.getValue();
    }

    /**
     * Shortens a value and replaces its control characters, so that it fits on one line of a
     * message.
     */
    static String abbreviate(String value) {
        String line = value.replaceAll("\\p{Cntrl}", "?");
        return line.length() > 60 ? line.substring(0, 57) + "..." : line;
    }
}
