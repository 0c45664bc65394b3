package io.pgbaton.cluster.access;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A service's TLS and authentication settings for etcd: all settings under {@code pgbaton.etcd}
 * except the endpoints.
 */
public interface EtcdSettings {

    /** Returns the TLS settings for {@code https} endpoints. */
    Tls tls();

    /** Returns the etcd user name, if etcd requires password authentication. */
    Optional<String> user();

    /** Returns the file that contains the etcd user's password. */
    Optional<Path> passwordFile();

    /**
     * The PEM files for TLS connections to etcd; see {@link #tls}. They may be replaced while the
     * service runs.
     */
    interface Tls {
        /**
         * Returns the file with the CA certificates that verify the etcd members; empty to use the
         * system trust store.
         */
        Optional<Path> authority();

        /** Returns the file with the service's client certificate, if etcd requires one. */
        Optional<Path> certificate();

        /** Returns the file with the private key of {@link #certificate}. */
        Optional<Path> key();
    }
}
