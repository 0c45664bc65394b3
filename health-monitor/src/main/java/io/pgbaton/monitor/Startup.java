package io.pgbaton.monitor;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.PlaceName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.jboss.logging.Logger;

/** Checks the configuration before anything starts; each refusal says what to do. */
final class Startup {

    private static final Logger LOG = Logger.getLogger(Startup.class);
    private static final Duration LEAST = Duration.ofMillis(10);

    /** Coordinators discard older observations (docs/failover.md, "Detection"). */
    private static final Duration EVIDENCE_EXPIRES = Duration.ofSeconds(1);

    /** Coordinators fetch an unchanged observation up to 500 ms after it was made. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMillis(400);

    private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(200);
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(1);

    private Startup() {}

    /**
     * The settings that the watches share.
     *
     * @throws IllegalArgumentException says which key is wrong, and what to write
     */
    static WatchSettings settings(MonitorConfig config) {
        String vantage =
                config.vantage()
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "pgbaton.vantage is not set. Name the place that"
                                                        + " this monitor looks from, one of the"
                                                        + " clusters' failover.vantages: set"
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
        if (given.compareTo(LEAST) < 0 || given.compareTo(EVIDENCE_EXPIRES) >= 0) {
            throw new IllegalArgumentException(
                    ("pgbaton.probe.interval is %d ms. It must be at least 10ms, and well below the"
                                    + " 1s after which coordinators discard a probe's result. Set"
                                    + " it to between 10ms and 400ms, with the unit; the default"
                                    + " is 250ms")
                            .formatted(given.toMillis()));
        }
        if (given.compareTo(LONGEST_INTERVAL) > 0) {
            LOG.warnf(
                    "pgbaton.probe.interval is too long to keep evidence fresh, using a shorter one"
                            + " configured=%dms used=%dms",
                    given.toMillis(), LONGEST_INTERVAL.toMillis());
            return LONGEST_INTERVAL;
        }
        return given;
    }

    private static Duration timeout(Duration given) {
        if (given.compareTo(LEAST) < 0 || given.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    ("pgbaton.probe.timeout is %d ms. A timeout below 10ms would miss healthy"
                                    + " nodes, and one above 1m would hide failed ones. Set"
                                    + " it to between 200ms and 1m, with the unit; the default is"
                                    + " 400ms")
                            .formatted(given.toMillis()));
        }
        if (given.compareTo(SHORTEST_TIMEOUT) < 0) {
            LOG.warnf(
                    "pgbaton.probe.timeout is too short for a login, using a longer one"
                            + " configured=%dms used=%dms",
                    given.toMillis(), SHORTEST_TIMEOUT.toMillis());
            return SHORTEST_TIMEOUT;
        }
        return given;
    }

    /**
     * {@code host:port} that others reach this process at, with {@code https://} before it where
     * they have to speak that.
     */
    static String advertised(MonitorConfig config, boolean https, String httpHost, int httpPort) {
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
                    "this machine's name does not resolve: set pgbaton.advertised-address to the"
                            + " host:port that others reach this monitor at",
                    e);
        }
    }

    private static void named(String key, String value) {
        if (!PlaceName.fits(value)) {
            throw new IllegalArgumentException(
                    "%s is '%s': use %s".formatted(key, value, PlaceName.WORDS));
        }
    }
}
