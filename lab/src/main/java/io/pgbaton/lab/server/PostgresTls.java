package io.pgbaton.lab.server;

import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Path;
import java.util.Properties;

/**
 * How PostgreSQL and PgBouncer are reached where they use the run's certificates: encrypted only,
 * and the certificates are looked at. Elsewhere nothing of this is said.
 */
public record PostgresTls(RunFolder run) {

    /** Whether servers let encrypted connections in only. */
    boolean demanded() {
        return certificates().usedByNodes();
    }

    /** What a node's postgresql.conf has besides. */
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

    /** What PgBouncer's has. */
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

    /** What a role has in the cluster file, after its password. */
    public String options() {
        return demanded()
                ? ", options: { sslmode: verify-full, sslrootcert: %s }"
                        .formatted(certificates().authority())
                : "";
    }

    /**
     * What the monitor's role has in the cluster file after its password: its own certificate, too.
     */
    public String optionsOfMonitor() {
        Path certificate = certificates().certificate(Certificates.COMMAND);
        Path key = certificates().key(Certificates.COMMAND);
        return demanded()
                ? ", options: { sslmode: verify-full, sslrootcert: %s, sslcert: %s, sslkey: %s }"
                        .formatted(certificates().authority(), certificate, key)
                : "";
    }

    /** Tells the JDBC driver. */
    void set(Properties properties) {
        if (demanded()) {
            // The lab's own clients connect by address, which a node's certificate then lacks.
            properties.setProperty(
                    "sslmode", new LabNames(run).assigned() ? "verify-ca" : "verify-full");
            properties.setProperty("sslrootcert", certificates().authority().toString());
        }
    }

    private Certificates certificates() {
        return new Certificates(run);
    }
}
