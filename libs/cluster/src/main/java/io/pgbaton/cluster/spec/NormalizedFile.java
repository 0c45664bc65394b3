package io.pgbaton.cluster.spec;

import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A parsed cluster or receiver file, with its text normalized so that it can be read without
 * corrections. Users, templates and web pages produce unambiguous variants such as {@code port:
 * "5432"}, {@code promotable: True} or a no-break space, which are corrected. A text that is
 * already valid is not corrected.
 *
 * @param yaml the normalized text, to be stored in etcd
 * @param spec the parsed content
 */
public record NormalizedFile<T>(String yaml, T spec) {

    private static final Pattern EMPTY_LINES = Pattern.compile("^\\n+");

    /**
     * Parses a text, applying unambiguous corrections if necessary.
     *
     * @throws InvalidSpec with the problems that remain after the corrections
     */
    public static <T> NormalizedFile<T> read(String yaml, Function<String, T> reader) {
        try {
            T spec = reader.apply(yaml);
            // Remove the leading empty lines that replace the preceding documents; see Documents.
            String text = EMPTY_LINES.matcher(yaml).replaceFirst("");
            return new NormalizedFile<>(MergeKeys.resolved(text), spec);
        } catch (InvalidSpec e) {
            String corrected = e.corrected(yaml);
            String plain = corrected.equals(yaml) ? Typography.plain(yaml) : corrected;
            if (plain.equals(yaml)) {
                throw e;
            }
            return read(plain, reader);
        }
    }
}
