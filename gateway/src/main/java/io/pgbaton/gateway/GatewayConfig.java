package io.pgbaton.gateway;

import io.pgbaton.cluster.access.EtcdSettings;
import io.pgbaton.gateway.access.OidcSettings;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;
import java.util.Optional;

/**
 * The gateway's settings. Alert receivers are configured separately, in {@code kind: Receiver}
 * files.
 */
@ConfigMapping(prefix = "pgbaton")
public interface GatewayConfig {

    /** Returns the name of this process, which must be unique among the gateways. */
    @WithDefault("gateway-1")
    String instance();

    /**
     * Returns the URL at which users open this gateway's web page. Alerts link to runbooks under
     * it.
     */
    Optional<String> page();

    /** Returns the settings for connecting to etcd. */
    Etcd etcd();

    /** The settings for connecting to etcd. */
    interface Etcd extends EtcdSettings {
        /**
         * Returns the {@code http://host:port} of every etcd member, configured as a
         * comma-separated list.
         */
        @WithDefault("http://127.0.0.1:2379")
        List<String> endpoints();
    }

    /**
     * Returns whether a proxy terminates HTTPS, so that operations are accepted over plain HTTP.
     */
    @WithDefault("false")
    boolean behindTlsProxy();

    /** Returns the settings for single sign-on. */
    OidcSettings oidc();
}
