package io.pgbaton.cluster.access;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses both forms of a libpq connection string, keyword/value and URI (PostgreSQL manual,
 * "Connection Strings"), into keywords and values. Error messages never contain a value, because it
 * may be a password.
 */
public final class Keywords {

    private static final Pattern PAIR =
            Pattern.compile(
                    "\\s*+(\\w++)\\s*+=\\s*+(?:'((?:[^'\\\\]|\\\\.)*+)'|(?!')((?:[^\\s\\\\]|\\\\.)*+))",
                    Pattern.DOTALL);

    private static final Pattern URI =
            Pattern.compile(
                    "(?:jdbc:)?postgres(?:ql)?://(?:(?<user>[^:@/]*)(?::(?<password>[^@/]*))?@)?"
                            + "(?<servers>[^/?@]*)(?:/(?<dbname>[^?@]*))?(?:\\?(?<more>.*))?");

    private static final Pattern SERVER =
            Pattern.compile("(?:\\[(?<inner>[^]]*)]|(?<name>[^:]*))(?::(?<port>[0-9]*))?");

    private Keywords() {}

    /**
     * Parses a connection string in either form. If a keyword is repeated, its last value wins.
     *
     * @throws IllegalArgumentException if the text is in neither form
     */
    public static Map<String, String> of(String text) {
        String stripped = text.strip();
        return stripped.matches("(?s)(jdbc:)?\\w+://.*") ? ofUri(stripped) : ofPairs(stripped);
    }

    /** Returns whether a text looks like a connection string rather than a plain name. */
    public static boolean isConnectionString(String text) {
        return text.contains("=") || text.contains("://");
    }

    private static Map<String, String> ofPairs(String text) {
        Map<String, String> found = new LinkedHashMap<>();
        Matcher pair = PAIR.matcher(text);
        for (int at = 0; at < text.length(); at = pair.end()) {
            if (!pair.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "expected keyword=value at character %d; enclose a value that contains spaces in single quotes, and put no space after a comma"
                                .formatted(at + 1));
            }
            String value = pair.group(2) == null ? pair.group(3) : pair.group(2);
            found.put(pair.group(1), value.replaceAll("(?s)\\\\(.)", "$1"));
        }
        return found;
    }

    private static Map<String, String> ofUri(String text) {
        Matcher parts = URI.matcher(text);
        if (!parts.matches()) {
            throw noUri();
        }
        Map<String, String> found = new LinkedHashMap<>();
        for (String keyword : List.of("user", "password", "dbname")) {
            if (parts.group(keyword) != null) {
                found.put(keyword, decoded(parts.group(keyword)));
            }
        }
        List<String> hosts = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (String written : parts.group("servers").split(",", -1)) {
            Matcher server = SERVER.matcher(written);
            if (!server.matches()) {
                throw noUri();
            }
            hosts.add(decoded(server.group(server.group("name") == null ? "inner" : "name")));
            ports.add(Objects.requireNonNullElse(server.group("port"), ""));
        }
        found.put("host", String.join(",", hosts));
        found.put("port", String.join("", ports).isEmpty() ? "" : String.join(",", ports));
        found.values().removeIf(String::isEmpty);
        for (String pair : Objects.requireNonNullElse(parts.group("more"), "").split("&", -1)) {
            int sign = pair.indexOf('=');
            if (sign > 0) {
                found.put(decoded(pair.substring(0, sign)), decoded(pair.substring(sign + 1)));
            } else if (!pair.isEmpty()) {
                throw noUri();
            }
        }
        return found;
    }

    /** Decodes percent-encoding. Unlike in HTML forms, a plus sign is not turned into a space. */
    private static String decoded(String text) {
        if (text.matches("(?s).*%(?!\\p{XDigit}{2}).*")) {
            throw noUri();
        }
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static IllegalArgumentException noUri() {
        return new IllegalArgumentException(
                "invalid URI; use the form postgresql://user@db1:5432,db2:5432/postgres, and in a password encode"
                        + " @ as %40, / as %2F and % as %25");
    }
}
