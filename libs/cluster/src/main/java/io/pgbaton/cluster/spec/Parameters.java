package io.pgbaton.cluster.spec;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Parses {@code spec.parameters}, the PostgreSQL parameters of all nodes. Only the servers know
 * which parameters exist, which values are valid, and which parameters the control role may set.
 */
public final class Parameters {

    /**
     * The parameters that must be at least as high on a hot standby as on its primary (PostgreSQL
     * manual, "Hot Standby").
     */
    public static final List<String> LIMITS =
            List.of(
                    "max_connections",
                    "max_worker_processes",
                    "max_wal_senders",
                    "max_prepared_transactions",
                    "max_locks_per_transaction");

    /**
     * What to do about a standby whose {@linkplain #LIMITS limit} is too low, as a clause that
     * follows its name.
     */
    public static final String LOW_LIMIT_ADVICE =
            "has paused replay because max_connections or a similar limit is lower than on the primary (see its log); do not resume replay,"
                    + " which would shut it down, but restart it with the primary's value";

    /**
     * The {@code wal_receiver_timeout} of a primary: PostgreSQL's default. Its unusual spelling
     * shows that pgbaton has written it, and may remove it.
     */
    public static final String PRIMARY_RECEIVER_TIMEOUT = "60000ms";

    /** The lists whose items {@code ALTER SYSTEM} quotes one by one (GUC_LIST_QUOTE). */
    private static final Set<String> QUOTED_LISTS =
            Set.of(
                    "local_preload_libraries",
                    "oauth_validator_libraries",
                    "search_path",
                    "session_preload_libraries",
                    "shared_preload_libraries",
                    "temp_tablespaces",
                    "unix_socket_directories");

    private static final Pattern NAME = Pattern.compile("[a-z_]\\w{0,62}(\\.[a-z_]\\w{0,62}){0,3}");

    private static final Pattern RESERVED_NAMES =
            Pattern.compile(
                    "pgbaton\\..*|primary_conninfo|primary_slot_name|restore_command"
                            + "|synchronous_standby_names|default_transaction_read_only|recovery_target.*");

    /** The lowest values that leave room for replication and for pgbaton's own connections. */
    private static final Map<String, Integer> MINIMUM =
            Map.of("max_connections", 25, "max_wal_senders", 10, "max_replication_slots", 5);

    private static final int MAX_VALUE = 2000;

    private Parameters() {}

    /**
     * Returns the arguments that {@code ALTER SYSTEM SET} needs for a value as it is written in
     * postgresql.conf. Two values with the same arguments are equal.
     */
    public static List<String> arguments(String name, String value) {
        return QUOTED_LISTS.contains(name)
                ? Arrays.stream(value.split(",", -1))
                        .map(item -> item.strip().replaceFirst("^\"(.*)\"$", "$1"))
                        .toList()
                : List.of(value);
    }

    /** Returns the declared values by their names in lower case. */
    static SortedMap<String, String> read(Section spec) {
        Section section = spec.optionalSection("parameters");
        SortedMap<String, String> values = new TreeMap<>();
        for (String key : section.keys()) {
            String name = key.toLowerCase(Locale.ROOT);
            if (!NAME.matcher(name).matches()) {
                section.reportProblem(key, "is not a parameter name; use one such as work_mem");
            } else if (RESERVED_NAMES.matcher(name).matches()) {
                section.reportProblem(key, "is managed by pgbaton itself; remove it");
            } else if (values.put(name, section.optional(key, "", value(name))) != null) {
                section.reportProblem(
                        key, "is set twice, in different letter case; remove one of them");
            }
        }
        return Collections.unmodifiableSortedMap(values);
    }

    private static ScalarReader<String> value(String name) {
        if (LIMITS.contains(name) || MINIMUM.containsKey(name)) {
            return scalar -> count(scalar.getValue(), MINIMUM.getOrDefault(name, 0));
        }
        return scalar -> {
            String value = scalar.getValue();
            if (value.length() > MAX_VALUE || value.chars().anyMatch(Character::isISOControl)) {
                throw new ScalarReader.Refused(
                        "must be one line of at most %d characters".formatted(MAX_VALUE));
            }
            if (QUOTED_LISTS.contains(name) && arguments(name, value).contains("")) {
                throw new ScalarReader.Refused(
                        "has an empty item, which ALTER SYSTEM cannot set; separate the items with commas, or remove the parameter");
            }
            return value;
        };
    }

    private static String count(String value, int minimum) throws ScalarReader.Refused {
        if (!value.matches("0|[1-9][0-9]{0,8}") || Integer.parseInt(value) < minimum) {
            throw new ScalarReader.Refused(
                    "\"%s\" is not valid; use a decimal integer of at least %d"
                            .formatted(ScalarReader.abbreviate(value), minimum));
        }
        return value;
    }
}
