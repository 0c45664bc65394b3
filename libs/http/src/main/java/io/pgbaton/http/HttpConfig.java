package io.pgbaton.http;

import io.pgbaton.cluster.access.HttpSettings;
import io.pgbaton.cluster.spec.Hosts;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The settings under {@code pgbaton.http}, which are the same for every service. */
@ConfigMapping(prefix = "pgbaton.http")
public interface HttpConfig extends HttpSettings {

    /** Returns whether other hosts may read without a login, as long as no token is configured. */
    @WithDefault("false")
    boolean anonymous();

    /**
     * Returns whether a service without a token may answer without a login.
     *
     * @param listenAddress the value of {@code quarkus.http.host}
     */
    default boolean allowsAnonymous(String listenAddress) {
        return anonymous() || Hosts.loopback(listenAddress);
    }
}
