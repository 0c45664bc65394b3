package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds server-wide timeouts that are so short that they disconnect healthy clients. Only {@code
 * pgbaton check} reports them: a server may still have such values from an earlier version, and an
 * alert would stop a rolling upgrade. Performs no I/O.
 */
public final class ClientTimeouts {

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern VALUE = Pattern.compile("\\s*(\\d{1,9})\\s*(ms|s|min|h|d)?\\s*");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /** The values that Linux uses where PostgreSQL's setting is 0 (tcp(7)). */
    private static final Duration SYSTEM_INTERVAL = Duration.ofSeconds(75);

    private static final int SYSTEM_COUNT = 9;

    private ClientTimeouts() {}

    /** Returns a finding for each harmful timeout in a server's configuration. */
    public static List<ReadinessFinding> of(String node, ServerSettings settings) {
        List<String> found = new ArrayList<>();
        Duration unacknowledged = configured(settings, "tcp_user_timeout", "ms");
        if (isShort(unacknowledged)) {
            found.add(
                    "tcp_user_timeout is %s: a client that pauses for longer while it reads a large result, such as pg_dump, is disconnected; remove the setting, also from pgbouncer.ini"
                            .formatted(Quantity.format(unacknowledged)));
        }
        Duration keepalives = keepaliveTimeout(settings);
        if (isShort(keepalives)) {
            found.add(
                    "the TCP keepalives end idle sessions after a network interruption of %s; set tcp_keepalives_idle = 30, tcp_keepalives_interval = 10 and tcp_keepalives_count = 6"
                            .formatted(Quantity.format(keepalives)));
        }
        Duration sender = configured(settings, "wal_sender_timeout", "ms");
        if (isShort(sender)) {
            found.add(
                    "wal_sender_timeout is %s: a logical replication consumer or pg_basebackup that pauses for longer is disconnected; set it only in the options of the standbys' primary_conninfo, as pgbaton does"
                            .formatted(Quantity.format(sender)));
        }
        return found.stream().map(text -> ReadinessFinding.weak(node, text)).toList();
    }

    private static boolean isShort(Duration timeout) {
        return timeout.isPositive() && timeout.compareTo(SHORT_TIMEOUT) < 0;
    }

    /**
     * Returns the time after which unanswered keepalives end a session, or zero for the system's
     * two hours.
     */
    private static Duration keepaliveTimeout(ServerSettings settings) {
        Duration idle = configured(settings, "tcp_keepalives_idle", "s");
        Duration interval = configured(settings, "tcp_keepalives_interval", "s");
        long count = configured(settings, "tcp_keepalives_count", "ms").toMillis();
        return idle.isZero()
                ? Duration.ZERO
                : idle.plus(
                        (interval.isZero() ? SYSTEM_INTERVAL : interval)
                                .multipliedBy(count == 0 ? SYSTEM_COUNT : count));
    }

    /**
     * Returns a setting's value in the files, or zero if it is unknown. The current value may be
     * that of this session only, and is always 0 for the TCP settings on a Unix socket.
     */
    private static Duration configured(ServerSettings settings, String name, String defaultUnit) {
        ServerSettings.Setting setting = settings.byName().get(name);
        Matcher value = VALUE.matcher(setting == null ? "" : setting.next());
        if (!value.matches()) {
            return Duration.ZERO;
        }
        String unit = value.group(2) == null ? defaultUnit : value.group(2);
        return Duration.ofMillis(Long.parseLong(value.group(1)) * MILLIS.getOrDefault(unit, 0L));
    }
}
