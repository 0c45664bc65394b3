package io.pgbaton.monitor;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.PlaceName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Validates the health-monitor's configuration before anything starts. Each error message says how
 * to fix the setting.
 */
final class Startup {

    private static final Logger LOG = Logger.getLogger(Startup.class);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);

    /**
     * The maximum probe interval. Coordinators fetch an observation up to 500 ms after it was made,
     * and discard it after 1 s.
     */
    private static final Duration MAX_INTERVAL = Duration.ofMillis(400);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(200);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    private Startup() {}

    /**
     * Returns the validated settings that all watches share.
     *
     * @throws IllegalArgumentException if a setting is invalid; the message names the key and the
     *     values it accepts
     */
    static WatchSettings settings(MonitorConfig config) {
        String vantage =
                config.vantage()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "pgbaton.vantage is not set. It names the location from"
                                                + " which this monitor probes, and must be one of the"
                                                + " clusters' failover.vantages. For example, set"
                                                + " PGBATON_VANTAGE=a, or pass"
                                                + " -Dpgbaton.vantage=a"));
        named("pgbaton.vantage", vantage);
        named("pgbaton.instance", config.instance());
        return new WatchSettings(
                vantage,
                config.instance(),
                interval(config.probe().interval()),
                timeout(config.probe().timeout()));
    }

    private static Duration interval(Duration given) {
        if (given.compareTo(MIN_INTERVAL) < 0) {
            throw new IllegalArgumentException(
                    "pgbaton.probe.interval is %d ms. Set it to between 10ms and 400ms, with the unit; the default is 250ms"
                            .formatted(given.toMillis()));
        }
        if (given.compareTo(MAX_INTERVAL) > 0) {
            LOG.warnf(
                    "pgbaton.probe.interval is so long that probe results would expire, using a shorter one"
                            + " configured=%dms used=%dms",
                    given.toMillis(), MAX_INTERVAL.toMillis());
            return MAX_INTERVAL;
        }
        return given;
    }

    private static Duration timeout(Duration given) {
        if (given.compareTo(MIN_INTERVAL) < 0) {
            throw new IllegalArgumentException(
                    "pgbaton.probe.timeout is %d ms. Set it to between 200ms and 1m, with the unit; the default is 400ms"
                            .formatted(given.toMillis()));
        }
        Duration used =
                Duration.ofMillis(
                        Math.clamp(
                                given.toMillis(), MIN_TIMEOUT.toMillis(), MAX_TIMEOUT.toMillis()));
        if (used.toMillis() != given.toMillis()) {
            LOG.warnf(
                    "pgbaton.probe.timeout is outside 200ms to 1m, using the limit configured=%dms used=%dms",
                    given.toMillis(), used.toMillis());
        }
        return used;
    }

    /**
     * Returns the {@code host:port} at which other services reach this process, prefixed with
     * {@code https://} if it serves HTTPS.
     */
    static String advertisedAddress(
            MonitorConfig config, boolean https, String httpHost, int httpPort) {
        String address =
                config.advertisedAddress()
                        .orElseGet(() -> ServerAddress.endpoint(reachable(httpHost), httpPort));
        return https && !address.contains("://") ? "https://" + address : address;
    }

    private static String reachable(String host) {
        if (!host.equals("0.0.0.0") && !host.equals("::")) {
            return host;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "this machine's host name cannot be resolved; set pgbaton.advertised-address to the"
                            + " host:port at which other services reach this monitor",
                    e);
        }
    }

    private static void named(String key, String value) {
        if (!PlaceName.isValid(value)) {
            throw new IllegalArgumentException(
                    "%s is '%s': use %s".formatted(key, value, PlaceName.WORDS));
        }
    }
}
