package io.pgbaton.lab.server;

import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The TLS settings for PostgreSQL, PgBouncer and their clients: encryption is required, and
 * certificates are verified. All settings are empty if the lab does not use TLS for these servers.
 */
public record PostgresTls(RunFolder run) {

    /** Returns whether the servers accept only encrypted connections. */
    boolean demanded() {
        return certificates().usedByNodes();
    }

    /** Returns the TLS settings for a node's postgresql.conf. */
    String node(String host) {
        Certificates certificates = certificates();
        return demanded()
                ? """
                ssl = on
                ssl_ca_file = '%s'
                ssl_cert_file = '%s'
                ssl_key_file = '%s'
                """
                        .formatted(
                                certificates.authority(),
                                certificates.certificate(host),
                                certificates.key(host))
                : "";
    }

    /** Returns the TLS settings for PgBouncer's configuration. */
    String pool(String host) {
        Certificates certificates = certificates();
        return demanded()
                ? """
                client_tls_sslmode = require
                client_tls_cert_file = %s
                client_tls_key_file = %s
                server_tls_sslmode = verify-full
                server_tls_ca_file = %s
                """
                        .formatted(
                                certificates.certificate(host),
                                certificates.key(host),
                                certificates.authority())
                : "";
    }

    /** Returns the TLS options that follow a role's password in the cluster file. */
    public String options() {
        return demanded()
                ? ", options: { sslmode: verify-full, sslrootcert: %s }"
                        .formatted(certificates().authority())
                : "";
    }

    /**
     * Returns the TLS options that follow the monitor role's password in the cluster file,
     * including a client certificate.
     */
    public String optionsOfMonitor() {
        Path certificate = certificates().certificate(Certificates.COMMAND);
        Path key = certificates().key(Certificates.COMMAND);
        return demanded()
                ? ", options: { sslmode: verify-full, sslrootcert: %s, sslcert: %s, sslkey: %s }"
                        .formatted(certificates().authority(), certificate, key)
                : "";
    }

    /** Adds the TLS properties for the JDBC driver. */
    void set(Properties properties) {
        if (demanded()) {
            // The lab's clients connect by IP address, which a node's certificate lacks if the lab
            // uses host names.
            properties.setProperty(
                    "sslmode", new LabNames(run).assigned() ? "verify-ca" : "verify-full");
            properties.setProperty("sslrootcert", certificates().authority().toString());
        }
    }

    private Certificates certificates() {
        return new Certificates(run);
    }
}
