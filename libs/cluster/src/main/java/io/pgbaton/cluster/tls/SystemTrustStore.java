package io.pgbaton.cluster.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the system's file of trusted CA certificates. Like OpenSSL and curl, it uses {@code
 * SSL_CERT_FILE} first, and then the locations that distributions use.
 */
final class SystemTrustStore {

    private SystemTrustStore() {}

    /** Returns the system's CA certificate file; empty if there is none. */
    static Optional<Path> file() {
        return Stream.of(
                        System.getenv().getOrDefault("SSL_CERT_FILE", ""),
                        "/etc/ssl/certs/ca-certificates.crt",
                        "/etc/pki/tls/certs/ca-bundle.crt",
                        "/etc/ssl/ca-bundle.pem")
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
