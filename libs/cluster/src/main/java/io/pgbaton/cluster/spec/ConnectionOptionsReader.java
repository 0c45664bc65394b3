package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.spec.Encryption.Mode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads a role's {@code options}, which have the same names as libpq's connection parameters. */
final class ConnectionOptionsReader {

    private static final String KEY = "options";

    private static final ScalarReader<Mode> MODE =
            scalar ->
                    Arrays.stream(Mode.values())
                            .filter(mode -> mode.toString().equals(scalar.getValue()))
                            .findFirst()
                            .orElseThrow(() ->
                                    new ScalarReader.Refused(
                                            "\""
                                                    + ScalarReader.abbreviate(scalar.getValue())
                                                    + "\" is unknown; use "
                                                    + Arrays.stream(Mode.values())
                                                            .map(Mode::toString)
                                                            .collect(Collectors.joining(" or "))));

    /**
     * The connection parameters that may be set for standbys in addition to those that pgbaton
     * writes itself.
     */
    private static final Set<String> STANDBY_OPTIONS =
            Set.of(
                    "channel_binding",
                    "gssdelegation",
                    "gssencmode",
                    "gsslib",
                    "krbsrvname",
                    "options",
                    "require_auth",
                    "ssl_max_protocol_version",
                    "ssl_min_protocol_version",
                    "sslcert",
                    "sslcertmode",
                    "sslcompression",
                    "sslcrl",
                    "sslcrldir",
                    "sslkey",
                    "sslmode",
                    "sslnegotiation",
                    "sslrootcert",
                    "sslsni");

    private ConnectionOptionsReader() {}

    /** Reads the TLS options of a role that pgbaton's services log in with. */
    static Encryption encryption(Section role) {
        Section options = role.optionalSection(KEY);
        Mode mode = options.optional("sslmode", Encryption.DEFAULT.mode(), MODE);
        Path rootCert = options.optionalFile("sslrootcert");
        Path cert = options.optionalFile("sslcert");
        Path key = options.optionalFile("sslkey");
        options.reportUnknownKeys();
        if ((mode == Mode.VERIFY_CA || mode == Mode.VERIFY_FULL) && rootCert == null) {
            options.reportProblem(
                    "sslrootcert",
                    "is missing, but sslmode "
                            + mode
                            + " requires it; specify the file with the CA certificate (the system's CA certificates"
                            + " are in /etc/ssl/certs/ca-certificates.crt on Debian)");
        }
        if ((cert == null) != (key == null)) {
            options.reportProblem(
                    cert == null ? "sslcert" : "sslkey",
                    "is missing; sslcert and sslkey must be set together");
        }
        return new Encryption(mode, rootCert, cert, key);
    }

    /**
     * Reads the options of the replication role, with the values that are written to the standbys'
     * configuration.
     */
    static Map<String, String> readReplicationOptions(Section role) {
        Section options = role.optionalSection(KEY);
        Map<String, String> values = new TreeMap<>();
        for (String name : STANDBY_OPTIONS) {
            String value = options.optional(name, "", ValueSyntax.OPTION);
            if (!value.isEmpty()) {
                values.put(name, value);
            }
        }
        if (options.has("sslmode")) {
            options.required("sslmode", Mode.PREFER, MODE);
        }
        options.rejectInapplicable(
                "sslpassword",
                "would be stored in plain text in etcd and on each node; use a key without a passphrase that"
                        + " only PostgreSQL's system user can read");
        options.reportUnknownKeys();
        return values;
    }
}
