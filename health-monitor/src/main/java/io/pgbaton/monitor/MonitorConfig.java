package io.pgbaton.monitor;

import io.pgbaton.cluster.access.EtcdSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The health-monitor's configuration. Unknown keys under {@code pgbaton} are rejected at startup.
 * The monitor also uses {@code kafka.bootstrap.servers}, {@code quarkus.http.host} and {@code
 * quarkus.http.port}.
 */
@ConfigMapping(prefix = "pgbaton")
public interface MonitorConfig {

    /** Returns the settings for connecting to etcd, which holds the authoritative cluster state. */
    Etcd etcd();

    /**
     * Returns the name of the location from which this monitor probes, as listed in the clusters'
     * {@code failover.vantages}. Required.
     */
    Optional<String> vantage();

    /** Returns the name that distinguishes this process from other monitors of the same vantage. */
    @WithDefault("1")
    String instance();

    /**
     * Returns the {@code host:port} at which other services reach {@code GET /observations}. The
     * default is the HTTP host and port, with this machine's name if the HTTP host is a wildcard
     * address.
     */
    Optional<String> advertisedAddress();

    /** Returns the settings for probing nodes. */
    Probe probe();

    /** The etcd connection settings; see {@link #etcd}. */
    interface Etcd extends EtcdSettings {
        /** Returns the client URLs of the etcd members, configured as a comma-separated list. */
        @WithDefault("http://127.0.0.1:2379")
        List<String> endpoints();
    }

    /** The probe settings; see {@link #probe}. */
    interface Probe {
        /** Returns the time between two probes of a node. */
        @WithDefault("250ms")
        Duration interval();

        /**
         * Returns the timeout for a connection attempt or a query, after which the probe's outcome
         * is {@code SILENT}. The monitor continues to wait for the answer.
         */
        @WithDefault("400ms")
        Duration timeout();
    }
}
