package io.pgbaton.connect.pcp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that a pgpool-II reports, with checks for those that conflict with pgbaton choosing
 * the primary.
 */
public record PgpoolSettings(Map<String, String> values) {

    private static final String STREAMING = "1";
    private static final Pattern HOST = Pattern.compile("backend_hostname(\\d{1,4})");

    public PgpoolSettings {
        values = Map.copyOf(values);
    }

    /** Returns the backends sorted by their numbers, which may start anywhere and have gaps. */
    public List<Backend> backends() {
        return values.keySet().stream()
                .map(HOST::matcher)
                .filter(Matcher::matches)
                .map(number -> Integer.parseInt(number.group(1)))
                .sorted()
                .map(this::backend)
                .toList();
    }

    /** Returns whether this pgpool is one of several that a watchdog keeps in sync. */
    public boolean watchdog() {
        return value("use_watchdog").equals("1");
    }

    /**
     * Returns whether only the primary should be attached. pgpool connects each session to all
     * attached backends, so a standby that gets no queries can only make sessions fail. A pgpool
     * that attaches backends by itself, or shares them with a watchdog, keeps its standbys.
     */
    public boolean usesOnlyThePrimary() {
        return value("load_balance_mode").equals("0")
                && !value("auto_failback").equals("1")
                && !watchdog();
    }

    /**
     * Returns whether pgpool detaches backends for reasons other than a failure of its own health
     * check. With a watchdog, failed checks of the other members are enough.
     */
    public boolean detachesWithoutHealthCheck() {
        return Stream.of(
                        "failover_on_backend_error",
                        "failover_on_backend_shutdown",
                        "detach_false_primary",
                        "use_watchdog")
                .anyMatch(name -> value(name).equals("1"));
    }

    /**
     * Returns the reason why pgbaton must not manage this pgpool, because a PCP command would do
     * harm or have no effect. Returns empty if there is no such reason.
     */
    public Optional<String> unmanageableReason() {
        if (!values.containsKey("backend_clustering_mode")) {
            return Optional.of("pgpool-II is older than 4.2; upgrade it");
        }
        if (!value("backend_clustering_mode").equals(STREAMING)) {
            return Optional.of(
                    "pgpool is not in streaming replication mode; set backend_clustering_mode ="
                            + " 'streaming_replication' and restart it");
        }
        if (!value("follow_primary_command").isEmpty()) {
            return Optional.of(
                    "pgpool would run its follow_primary_command on every standby when the primary"
                            + " changes; set follow_primary_command = '' and reload it");
        }
        return backends().stream()
                .filter(backend -> value("backend_flag" + backend.id()).contains("ALWAYS_PRIMARY"))
                .findFirst()
                .map(backend ->
                        "pgpool always sends writes to %s, even after a failover; remove ALWAYS_PRIMARY from backend_flag%d and restart it"
                                .formatted(backend.endpoint(), backend.id()));
    }

    /** Returns the recommended changes to pgpool.conf, each with its reason. */
    public List<String> advice() {
        List<String> advice = new ArrayList<>();
        if (!value("failover_command").isEmpty()) {
            advice.add(
                    "set failover_command = '': otherwise pgpool promotes a standby itself, in addition to the one that"
                            + " pgbaton chooses");
        }
        if (value("failover_on_backend_error").equals("1")) {
            advice.add(
                    "set failover_on_backend_error = off: otherwise, after the first backend error, pgpool serves no clients until"
                            + " it finds a primary by itself");
        }
        return advice;
    }

    private Backend backend(int id) {
        String port = value("backend_port" + id);
        String status = value("backend_status" + id);
        return new Backend(
                id,
                value("backend_hostname" + id),
                port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0,
                value("backend_application_name" + id),
                status.equals("up") || status.equals("waiting"),
                usesOnlyThePrimary());
    }

    private String value(String name) {
        return values.getOrDefault(name, "");
    }
}
