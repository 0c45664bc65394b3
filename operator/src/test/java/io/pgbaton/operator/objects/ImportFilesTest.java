package io.pgbaton.operator.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportFilesTest {

    private static final String COPY = "import: { secret: old }";

    @Test
    void shouldKeepTheSecretsValuesTextInTheConnectionString() {
        assertThat(files(COPY, "password", "it's \\ host='/run/postgresql'").get("import-source"))
                .contains(
                        "host='db.example'",
                        "password='it\\'s \\\\ host=\\'/run/postgresql\\''",
                        "sslmode='verify-full'",
                        "sslrootcert='/etc/ssl/certs/ca-certificates.crt'");
    }

    @Test
    void shouldVerifyTheSourceIfItsCaIsGivenAndIgnoreOtherKeys() {
        assertThat(files(COPY, "ca.crt", "pem").get("import-source"))
                .contains("sslmode='verify-full'", "sslrootcert=");
        assertThat(files(COPY, "passfile", "/run/pgbaton/pgpass").get("import-source"))
                .doesNotContain("passfile");
    }

    @ParameterizedTest
    @CsvSource({
        "host, /run/postgresql",
        "host, @socket",
        "host, 'a,/tmp'",
        "port, x",
        "password, ''",
        "sslmode, verify-ca"
    })
    void shouldNameAnInvalidKey(String key, String value) {
        assertThatThrownBy(() -> files(COPY, key, value))
                .isInstanceOf(NotAccepted.class)
                .hasMessageContaining("key " + key + " of Secret old");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    postgres: 15, import: { secret: old, publication: all }                                           | as the superuser
                    import: { secret: old }, roles: [{ name: a, superuser: true }], databases: [{ name: app, owner: a }] | not a superuser
                    """)
    void shouldNeverRunTheSourcesCodeAsASuperuser(String fields, String problem) {
        assertThatThrownBy(() -> files(fields, "port", "5432")).hasMessageContaining(problem);
    }

    @Test
    void shouldWriteOnlyTheOptionsThatAreSet() {
        assertThat(files(COPY, "port", "5432"))
                .doesNotContainKeys("import-row-security", "import-excluded-schemas");
        assertThat(
                        files(
                                "import: { secret: old, rowSecurity: force, excludeSchemas: ['a\"b'], excludeExtensions: [pg_cron, vault] }",
                                "port",
                                "5432"))
                .containsEntry("import-row-security", "force")
                .containsEntry("import-excluded-schemas", "[\"a\\\"b\"]")
                .containsEntry("import-excluded-extensions", "[\"pg_cron\",\"vault\"]");
    }

    @Test
    void shouldCancelWithTheSourceThatThePodsHave() {
        // Given
        Map<String, String> setup =
                new HashMap<>(files("import: { secret: old, publication: all }", "port", "5432"));
        setup.put("databases.sql", "script");

        // When
        Map<String, String> cancellation = ImportFiles.cancellation(setup);

        // Then
        assertThat(setup.get("import")).startsWith("follow ");
        assertThat(cancellation.get("import")).startsWith("cancel ");
        assertThat(cancellation)
                .containsKey("import-source")
                .doesNotContainKey("databases.sql")
                .isEqualTo(ImportFiles.cancellation(cancellation));
        assertThat(ImportFiles.cancellation(Map.of("databases.sql", "script"))).isEmpty();
    }

    private static Map<String, String> files(String fields, String key, String value) {
        BatonCluster resource = Resources.orders(fields);
        Map<String, String> secret =
                new HashMap<>(
                        Map.of(
                                "host",
                                "db.example",
                                "dbname",
                                "shop",
                                "username",
                                "reader",
                                "password",
                                "secret"));
        secret.put(key, value);
        return ImportFiles.of(
                resource,
                Objects.requireNonNull(resource.getSpec().importFrom()),
                secret,
                Map.of("app", "own"));
    }
}
