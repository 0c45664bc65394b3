package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.tls.TlsFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The location of a Patroni cluster's keys in etcd, and the credentials for Patroni's REST API.
 *
 * @param scope the cluster's name in Patroni's configuration file
 * @param namespace the prefix of Patroni's keys in etcd, for example {@code /service}
 * @param api the login for the REST API; null if it requires none
 * @param authority the CA certificates that verify the API's certificate if it uses HTTPS; null for
 *     the system trust store
 * @param certificate the client certificate for the API; null if there is none
 * @param key the private key of the client certificate; set if and only if the certificate is
 * @param stop the command that stops a node's agent in a migration; null if an operator does that
 * @param start the command that starts a node's agent in a migration; null if an operator does that
 */
public record Patroni(
        String scope,
        String namespace,
        ClusterSpec.@Nullable Role api,
        @Nullable Path authority,
        @Nullable Path certificate,
        @Nullable Path key,
        ClusterSpec.@Nullable Command stop,
        ClusterSpec.@Nullable Command start) {

    /** Creates the settings for a REST API that uses plain HTTP without authentication. */
    public Patroni(String scope, String namespace) {
        this(scope, namespace, null, null, null, null, null, null);
    }

    /** Returns the TLS files for connections to Patroni's REST API. */
    public TlsFiles tls() {
        return new TlsFiles(authority, certificate, key);
    }

    /** Returns the common prefix of this Patroni cluster's keys in etcd. */
    public String keyPrefix() {
        return ("/" + namespace + "/" + scope + "/").replaceAll("/+", "/");
    }
}
