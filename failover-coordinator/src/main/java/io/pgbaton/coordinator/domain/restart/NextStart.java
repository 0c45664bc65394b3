package io.pgbaton.coordinator.domain.restart;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a running server would use at its next start. Has no side effects.
 *
 * @param running the current values of {@link #SETTINGS}
 * @param configured the values that the configuration files set for the next start
 * @param errors the errors in the configuration files and in the files that they name
 * @param filesChecked whether the server's libraries and TLS files could be checked
 * @param address the address at which the server accepted the connection
 * @param slots the number of replication slots
 * @param logicalSlots the number of logical replication slots
 * @param dataAsOf on a primary, its start time; on a standby, the commit time of the last replayed
 *     transaction, or null if that is unknown. Both are by a primary's clock
 */
public record NextStart(
        Map<String, String> running,
        Map<String, String> configured,
        List<String> errors,
        boolean filesChecked,
        String address,
        int slots,
        int logicalSlots,
        @Nullable Instant dataAsOf) {

    private static final List<String> TARGETS =
            List.of(
                    "recovery_target",
                    "recovery_target_lsn",
                    "recovery_target_name",
                    "recovery_target_time",
                    "recovery_target_xid");

    /** The settings that decide whether a server comes back as a standby. */
    public static final List<String> SETTINGS =
            Stream.of(
                            Parameters.LIMITS,
                            TARGETS,
                            List.of(
                                    "hot_standby",
                                    "wal_level",
                                    "port",
                                    "listen_addresses",
                                    "max_replication_slots",
                                    "superuser_reserved_connections",
                                    "reserved_connections",
                                    "shared_preload_libraries"))
                    .flatMap(List::stream)
                    .toList();

    private static final Pattern OFF = Pattern.compile("(?i)0|off?|no?|f(a|al|als|alse)?");

    public NextStart {
        running = Map.copyOf(running);
        configured = Map.copyOf(configured);
        errors = List.copyOf(errors);
    }

    /**
     * Returns why the server would not come back as a standby, regardless of the other nodes, or an
     * empty list if it would.
     */
    List<String> problems(ClusterSpec.Node node) {
        List<String> found = new ArrayList<>(errors);
        if (OFF.matcher(text("hot_standby")).matches()) {
            found.add("hot_standby is off, so it would accept no connections as a standby");
        }
        String level = text("wal_level").toLowerCase(Locale.ROOT);
        if (level.equals("minimal")) {
            found.add("wal_level is minimal, which does not allow replication");
        } else if (changes("wal_level") && !level.equals("logical") && logicalSlots > 0) {
            found.add("wal_level is %s, and it has logical replication slots".formatted(level));
        }
        TARGETS.stream()
                .filter(name -> !text(name).isEmpty())
                .forEach(name -> found.add(name + " is set, so its recovery would stop there"));
        if (nextValue("max_replication_slots") < slots) {
            found.add(
                    "max_replication_slots is %s, and it has %s slots"
                            .formatted(nextValue("max_replication_slots"), slots));
        }
        if (nextValue("superuser_reserved_connections") + nextValue("reserved_connections")
                >= nextValue("max_connections")) {
            found.add(
                    "superuser_reserved_connections plus reserved_connections must be less than max_connections");
        }
        if (nextValue("port") != currentValue("port")) {
            found.add(
                    "port changes to %s, but the cluster file has %s"
                            .formatted(nextValue("port"), node.endpoint()));
        }
        if (changes("listen_addresses") && !listensAt(node.host())) {
            found.add(
                    "listen_addresses changes to '%s', which does not include %s"
                            .formatted(text("listen_addresses"), node.host()));
        }
        return found;
    }

    /** Returns this configuration as it will be after the server's restart. */
    NextStart restarted() {
        Map<String, String> next = new HashMap<>(running);
        Parameters.LIMITS.forEach(limit -> next.put(limit, Long.toString(nextValue(limit))));
        return new NextStart(
                next, configured, errors, filesChecked, address, slots, logicalSlots, dataAsOf);
    }

    /** Returns this configuration with further errors. */
    public NextStart withErrors(Collection<String> more) {
        List<String> all = Stream.concat(errors.stream(), more.stream()).toList();
        return new NextStart(
                running, configured, all, filesChecked, address, slots, logicalSlots, dataAsOf);
    }

    private boolean listensAt(String host) {
        Set<String> reaching = Set.copyOf(List.of("*", "0.0.0.0", "::", host, address));
        return Arrays.stream(text("listen_addresses").split(","))
                .map(String::strip)
                .anyMatch(reaching::contains);
    }

    /** Returns the current value of an integer setting. */
    long currentValue(String name) {
        return Long.parseLong(running.getOrDefault(name, "0"));
    }

    /**
     * Returns the value of an integer setting at the next start. PostgreSQL also reads hexadecimal,
     * octal and fractional numbers; it reports any other text as an error of the file.
     */
    long nextValue(String name) {
        try {
            return Long.decode(text(name));
        } catch (NumberFormatException notAnInteger) {
            try {
                return Math.round(Double.parseDouble(text(name)));
            } catch (NumberFormatException e) {
                return currentValue(name);
            }
        }
    }

    private boolean changes(String name) {
        return !text(name).equalsIgnoreCase(running.getOrDefault(name, "").strip());
    }

    private String text(String name) {
        return configured.getOrDefault(name, "").strip();
    }
}
