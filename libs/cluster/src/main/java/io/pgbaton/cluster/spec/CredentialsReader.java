package io.pgbaton.cluster.spec;

import java.nio.file.Path;

/**
 * Reads {@code spec.credentials} and the credentials of pools. It does not open the password files.
 */
final class CredentialsReader {

    private static final Path PLACEHOLDER = Path.of("/");

    private CredentialsReader() {}

    static ClusterSpec.Credentials read(Section spec) {
        Uniqueness users =
                new Uniqueness(
                        "a health-monitor must not be able to change a node, so use three different roles"
                                + " (docs/install/roles.md)");
        Section section = spec.requiredSection("credentials");
        ClusterSpec.Role control = role(section.requiredSection("control"), users);
        ClusterSpec.Role monitor = role(section.requiredSection("monitor"), users);
        Section streaming = section.requiredSection("replication");
        ClusterSpec.Replication replication =
                new ClusterSpec.Replication(
                        streaming.required("user", "", ValueSyntax.ROLE),
                        streaming.required("passFile", PLACEHOLDER, ScalarReader.absolutePath()),
                        ConnectionOptionsReader.readReplicationOptions(streaming));
        users.check(replication.user(), replication.user(), streaming, "user");
        streaming.reportUnknownKeys();
        section.reportUnknownKeys();
        return new ClusterSpec.Credentials(control, monitor, replication);
    }

    private static ClusterSpec.Role role(Section section, Uniqueness users) {
        ClusterSpec.Role role = ofServer(section);
        users.check(role.user(), role.user(), section, "user");
        return role;
    }

    /**
     * Reads the credentials for a server that uses the PostgreSQL protocol, including TLS options.
     */
    static ClusterSpec.Role ofServer(Section section) {
        return role(section, ConnectionOptionsReader.encryption(section));
    }

    /**
     * Reads the credentials for a server that does not use the PostgreSQL protocol, which have no
     * TLS options.
     */
    static ClusterSpec.Role role(Section section) {
        return role(section, Encryption.DEFAULT);
    }

    private static ClusterSpec.Role role(Section section, Encryption encryption) {
        ClusterSpec.Role role =
                new ClusterSpec.Role(
                        section.required("user", "", ValueSyntax.ROLE),
                        section.required("passwordFile", PLACEHOLDER, ScalarReader.absolutePath()),
                        encryption);
        section.reportUnknownKeys();
        return role;
    }
}
