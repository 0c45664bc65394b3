package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.MinimalFile;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionOptionsTest {

    private static final String CONTROL = "passwordFile: /run/secrets/control";
    private static final String PASS_FILE = "passFile: /etc/pgbaton/pgpass";

    @Test
    void shouldReadTheOptionsOfARole() {
        // Given
        String yaml =
                with(
                        CONTROL,
                        "sslmode: verify-full, sslrootcert: /tls/ca.crt, sslcert: /tls/c.crt,"
                                + " sslkey: /tls/c.key");

        // When
        ClusterSpec spec = ClusterSpecReader.read(yaml, "cluster.yaml");

        // Then
        assertThat(spec.credentials().control().encryption())
                .isEqualTo(
                        new Encryption(
                                Encryption.Mode.VERIFY_FULL,
                                Path.of("/tls/ca.crt"),
                                Path.of("/tls/c.crt"),
                                Path.of("/tls/c.key")));
        assertThat(spec.credentials().monitor().encryption().mode())
                .isEqualTo(Encryption.Mode.PREFER);
    }

    @Test
    void shouldWriteTheOptionsOfTheReplicationRoleOnStandbys() {
        // Given
        String yaml = with(PASS_FILE, "sslmode: verify-ca, sslrootcert: /tls/it's.crt, sslsni: 0");

        // When
        ClusterSpec spec = ClusterSpecReader.read(yaml, "cluster.yaml");

        // Then
        assertThat(spec.credentials().replication().options())
                .isEqualTo(
                        Map.of(
                                "sslmode",
                                "verify-ca",
                                "sslrootcert",
                                "/tls/it's.crt",
                                "sslsni",
                                "0"));
        assertThat(Conninfo.of(spec, "pg2", "pg1"))
                .contains(" sslmode='verify-ca' sslrootcert='/tls/it\\'s.crt' sslsni='0' ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    passwordFile: /run/secrets/control | sslmode: verify_full | "verify_full" is unknown; use disable or allow or
                    passwordFile: /run/secrets/control | sslmode: verify-full | sslrootcert: is missing, but sslmode verify-full requires it
                    passwordFile: /run/secrets/control | sslcert: /a          | sslkey: is missing; sslcert and sslkey must be set together
                    passwordFile: /run/secrets/control | sslrootcet: /a       | did you mean sslrootcert?
                    passFile: /etc/pgbaton/pgpass      | sslpassword: a       | would be stored in plain text in etcd
                    passFile: /etc/pgbaton/pgpass      | application_name: a  | unknown key
                    passFile: /etc/pgbaton/pgpass      | sslmode: full        | "full" is unknown
                    passFile: /etc/pgbaton/pgpass      | sslcert: ""          | use a non-empty value
                    """)
    void shouldRefuse(String role, String options, String reason) {
        // Given
        String yaml = with(role, options);

        // When / Then
        assertThatThrownBy(() -> ClusterSpecReader.read(yaml, "cluster.yaml"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining(reason);
    }

    private static String with(String role, String options) {
        return MinimalFile.TEXT.replace(role, role + ", options: { " + options + " }");
    }
}
