package io.pgbaton.operator.postgres;

import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters that a pod sets itself when it starts: the preloaded libraries, and the parameters
 * of extensions. The coordinator must not set them, because loading code is a superuser's
 * privilege.
 */
public final class ExtensionSettings {

    private static final String LIBRARIES = "shared_preload_libraries";

    /** Every node preloads this library, as in k8s/base/postgresql.conf. */
    private static final String WAL_RECEIVER = "libpqwalreceiver";

    private static final Pattern NAME = Pattern.compile("[a-z_]\\w{0,62}\\.[a-z_]\\w{0,62}");
    private static final Pattern LIBRARY = Pattern.compile("\\w[\\w-]{0,62}");
    private static final Pattern EXTERNAL =
            Pattern.compile(
                    ".*[._](command|program|init|dir|directory|path|file|filename|host|conninfo|url)");

    private ExtensionSettings() {}

    /** Returns the other parameters, which belong in the cluster file. */
    public static Map<String, Object> others(Map<String, Object> parameters) {
        Map<String, Object> others = new TreeMap<>(parameters);
        others.keySet().removeIf(ExtensionSettings::includes);
        return others;
    }

    /**
     * Returns the lines for postgresql.conf, or an empty string if there are none.
     *
     * @throws NotAccepted if a name or a value is not allowed
     */
    public static String file(Map<String, Object> parameters) {
        return new TreeMap<>(parameters)
                .entrySet().stream()
                        .filter(entry -> includes(entry.getKey()))
                        .map(entry ->
                                line(entry.getKey().toLowerCase(Locale.ROOT), entry.getValue()))
                        .collect(Collectors.joining());
    }

    private static boolean includes(String name) {
        return name.equalsIgnoreCase(LIBRARIES)
                || (name.contains(".") && !name.toLowerCase(Locale.ROOT).startsWith("pgbaton."));
    }

    private static String line(String name, Object value) {
        String text = name.equals(LIBRARIES) ? libraries(value) : scalar(name, value);
        return name + " = '" + text.replace("\\", "\\\\").replace("'", "''") + "'\n";
    }

    private static String libraries(Object value) {
        Stream<?> given =
                value instanceof List<?> list
                        ? list.stream()
                        : Stream.of(value.toString().split(",", -1));
        List<String> names =
                Stream.concat(Stream.of(WAL_RECEIVER), given)
                        .map(name -> String.valueOf(name).strip())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
        if (!names.stream().allMatch(LIBRARY.asMatchPredicate())) {
            throw NotAccepted.invalid(
                    "spec.parameters." + LIBRARIES,
                    "list the names of libraries without a path, such as \"pg_stat_statements,auto_explain\"");
        }
        return String.join(",", names);
    }

    private static String scalar(String name, Object value) {
        String field = "spec.parameters." + name;
        String text = value.toString();
        if (!NAME.matcher(name).matches()) {
            throw NotAccepted.invalid(
                    field, "this is not a parameter name; use one such as pg_stat_statements.max");
        }
        if (EXTERNAL.matcher(name).matches()) {
            throw NotAccepted.invalid(
                    field,
                    "a resource cannot name commands, hosts or paths; remove this parameter");
        }
        if (value instanceof List
                || value instanceof Map
                || text.length() > 1000
                || text.chars().anyMatch(Character::isISOControl)) {
            throw NotAccepted.invalid(
                    field, "the value must be one line of at most 1000 characters");
        }
        return text;
    }
}
