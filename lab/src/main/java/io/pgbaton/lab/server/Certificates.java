package io.pgbaton.lab.server;

import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The TLS certificates of a run: a private CA, and for each host a server and client certificate
 * for its name and addresses. All are PEM files, and the postgres user owns the keys.
 */
public record Certificates(RunFolder run) {

    /** The name of the certificate that the pgbaton command and the lab itself present. */
    public static final String COMMAND = "pgbaton";

    /** The default validity period of a certificate. */
    public static final Duration VALIDITY = Duration.ofDays(30);

    private static final String AUTHORITY = "authority";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final Pattern IP = Pattern.compile("[0-9.]+|.*:.*");

    private static final String SETTINGS =
            """
            [req]
            prompt = no
            distinguished_name = subject
            [subject]
            CN = %s
            [authority]
            basicConstraints = critical, CA:TRUE
            keyUsage = critical, keyCertSign, cRLSign
            [host]
            basicConstraints = CA:FALSE
            subjectAltName = %s
            """;

    /**
     * Creates the CA and the pgbaton command's certificate. Host certificates are created with
     * {@link #issue}.
     *
     * @param nodes whether PostgreSQL and PgBouncer use TLS
     */
    public void create(boolean nodes) {
        run.make(folder());
        if (nodes) {
            RunFolder.writeAtomically(nodes(), "");
        }
        sign(AUTHORITY, "DNS:" + AUTHORITY, VALIDITY, List.of("-extensions", "authority"));
        issue(COMMAND, Set.of(), VALIDITY);
    }

    /**
     * Issues a certificate, replacing any existing one.
     *
     * @param name the name of the host or client
     * @param more additional names and addresses for which it is valid
     * @param lifetime the remaining validity; a negative value creates an expired certificate
     */
    public void issue(String name, Collection<String> more, Duration lifetime) {
        // All connections between the lab's hosts come from 127.0.0.1, and etcd members check the
        // source address.
        StringBuilder names = new StringBuilder("DNS:" + name + ", IP:127.0.0.1");
        more.forEach(other ->
                names.append(IP.matcher(other).matches() ? ", IP:" : ", DNS:").append(other));
        sign(
                name,
                names.toString(),
                lifetime,
                List.of(
                        "-extensions",
                        "host",
                        "-CA",
                        authority().toString(),
                        "-CAkey",
                        key(AUTHORITY).toString()));
    }

    /** Creates a key and a certificate. Each file is replaced atomically, the key first. */
    private void sign(String name, String names, Duration lifetime, List<String> how) {
        Path settings = folder().resolve(name + ".cnf");
        Path newKey = folder().resolve(name + ".key.new");
        Path newCertificate = folder().resolve(name + ".crt.new");
        RunFolder.writeAtomically(settings, SETTINGS.formatted(name, names));
        Instant end = Instant.now().plus(lifetime);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "openssl",
                                "req",
                                "-x509",
                                "-newkey",
                                "ec",
                                "-pkeyopt",
                                "ec_paramgen_curve:prime256v1",
                                "-noenc",
                                "-config",
                                settings.toString(),
                                "-not_before",
                                TIME.format(end.minus(VALIDITY).minus(VALIDITY)),
                                "-not_after",
                                TIME.format(end),
                                "-keyout",
                                newKey.toString(),
                                "-out",
                                newCertificate.toString()));
        command.addAll(how);
        Commands.run(command.toArray(String[]::new));
        Commands.run("chown", "postgres:postgres", newKey.toString());
        Commands.run("mv", newKey.toString(), key(name).toString());
        Commands.run("mv", newCertificate.toString(), certificate(name).toString());
    }

    /** Returns whether this run has certificates. */
    public boolean exist() {
        return Files.exists(authority());
    }

    /** Returns whether PostgreSQL and PgBouncer accept only encrypted connections. */
    boolean usedByNodes() {
        return Files.exists(nodes());
    }

    private Path nodes() {
        return folder().resolve("nodes");
    }

    /** Returns the CA certificate. */
    public Path authority() {
        return certificate(AUTHORITY);
    }

    /** Returns the certificate file of a host. */
    public Path certificate(String host) {
        return folder().resolve(host + ".crt");
    }

    /** Returns the private key file of a host, in PKCS#8 format. */
    public Path key(String host) {
        return folder().resolve(host + ".key");
    }

    /** Returns the TLS files that a host uses as a client. */
    public TlsFiles files(String host) {
        return new TlsFiles(authority(), certificate(host), key(host));
    }

    private Path folder() {
        return run.folder().resolve("tls");
    }
}
