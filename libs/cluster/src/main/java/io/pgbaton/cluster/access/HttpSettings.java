package io.pgbaton.cluster.access;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings under {@code pgbaton.http}, which secure both a service's own HTTP endpoints and its
 * calls to other services.
 */
public interface HttpSettings {

    /** Returns the PEM files for HTTPS. They may be replaced while the service runs. */
    Tls tls();

    /**
     * Returns the file with the token that this service requires from its clients and sends to
     * other services.
     */
    Optional<Path> tokenFile();

    /** The PEM files for HTTPS; see {@link #tls}. */
    interface Tls {
        /**
         * Returns the file with the service's server certificate. If it is set, the service's port
         * uses HTTPS.
         */
        Optional<Path> certificate();

        /** Returns the file with the private key of {@link #certificate}. */
        Optional<Path> key();

        /**
         * Returns the file with the CA certificates that verify other services; empty to use the
         * system trust store.
         */
        Optional<Path> authority();
    }
}
