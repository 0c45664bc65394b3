package io.pgbaton.pools;

import io.pgbaton.cluster.access.EtcdSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The pool-configurator's settings. The pools themselves are configured in the cluster file. */
@ConfigMapping(prefix = "pgbaton")
public interface PoolsConfig {

    /**
     * Returns this process's name in etcd records and events, which must be unique among the
     * configurators.
     */
    @WithDefault("configurator-1")
    String instance();

    /**
     * Returns the names of the pools that this configurator manages; the default is all pools. A
     * configurator writes a pool's include file on its own host, so each PgBouncer host needs a
     * configurator for its pools.
     */
    Optional<Set<String>> pools();

    /**
     * Returns the only cluster that this configurator reads from etcd; the default is all clusters.
     * Set this if its etcd user may not read the keys of other clusters.
     */
    Optional<String> onlyCluster();

    /** Returns whether events are written to a queue in etcd instead of Kafka. */
    @WithDefault("false")
    boolean eventsViaEtcd();

    /**
     * Returns the file that the pools on this host have mounted as /etc/hosts
     * (docs/install/dns.md).
     */
    Optional<Path> hostsFile();

    /** Returns the settings for connecting to etcd. */
    Etcd etcd();

    /** Returns the settings that limit how long clients are paused. */
    Pause pause();

    /** Returns the settings for how often pools are checked. */
    Reconcile reconcile();

    /** The etcd connection settings; see {@link #etcd}. */
    interface Etcd extends EtcdSettings {
        /**
         * Returns the {@code http://host:port} of every etcd member, configured as a
         * comma-separated list.
         */
        @WithDefault("http://127.0.0.1:2379")
        List<String> endpoints();
    }

    /** The pause settings; see {@link #pause}. */
    interface Pause {
        /**
         * Returns how long clients may be paused while the primary is only suspected to have
         * failed. A failover or switchover in progress pauses them until it ends. Must be less than
         * the pools' {@code query_wait_timeout}.
         */
        @WithDefault("2s")
        Duration bound();
    }

    /** The reconciliation settings; see {@link #reconcile}. */
    interface Reconcile {
        /**
         * Returns the interval between checks of a pool while nothing changes. Configuration drift
         * is repaired within this time.
         */
        @WithDefault("1s")
        Duration interval();
    }
}
