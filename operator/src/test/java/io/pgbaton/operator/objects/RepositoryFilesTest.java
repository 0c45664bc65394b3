package io.pgbaton.operator.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryFilesTest {

    private static final Names ORDERS = new Names("shop", "orders");

    /** If the paths changed, a new version would not find the backups of an earlier one. */
    @Test
    void shouldGiveEachResourceAndToolItsOwnPath() {
        // When
        Map<String, String> files = RepositoryFiles.own(ORDERS, bucket("prefix", "/eu/prod/"));

        // Then
        assertThat(files.get("location"))
                .isEqualTo("https://s3.example:9000/backups/eu/prod/shop/orders");
        assertThat(files.get("pgbackrest.conf"))
                .contains(
                        "repo1-path=/eu/prod/shop/orders/pgbackrest\n",
                        "tls-server-auth=shop-orders-644f7b8c.backups=*\n");
        assertThat(files.get("wal-g.json")).contains("\"s3://backups/eu/prod/shop/orders/wal-g\"");
        assertThat(files.get("wal-g-18.json")).contains("/orders/wal-g-18\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pgbackrest", "wal-g"})
    void shouldRestoreWithTheClustersOwnToolByDefault(String engine) {
        // Given
        Blueprint blueprint =
                new Blueprint(
                        Resources.orders(
                                "backup: { secret: s3, engine: "
                                        + engine
                                        + " }, restore: { cluster: old }"),
                        Resources.INSTALLATION);

        // When
        Map<String, String> files =
                RepositoryFiles.source(
                        blueprint,
                        Objects.requireNonNull(blueprint.spec().restore()),
                        bucket("prefix", ""));

        // Then
        assertThat(files.get("location")).endsWith("/backups/shop/old");
        assertThat(ClusterFile.read(files.getOrDefault("source.yaml", ""), "test").spec().backup())
                .extracting("repository")
                .asString()
                .startsWith("/run/secrets/setup/" + engine);
    }

    @Test
    void shouldWriteNoAccessKeyForAWebIdentity() {
        // When
        Map<String, String> files =
                RepositoryFiles.own(
                        ORDERS,
                        new Bucket(
                                "s3",
                                Map.of(
                                        "endpoint",
                                        "s3.example",
                                        "bucket",
                                        "backups",
                                        "key-type",
                                        "web-id")));

        // Then
        assertThat(files.get("pgbackrest.conf"))
                .contains("repo1-s3-key-type=web-id\n")
                .doesNotContain("repo1-s3-key=");
        assertThat(files.get("wal-g.json")).doesNotContain("ACCESS_KEY");
    }

    @Test
    void shouldReadValuesFromFilesThatWereSavedOnWindows() {
        assertThat(bucket("secret-access-key", "\uFEFFa+/b\r\n").secretKey()).isEqualTo("a+/b");
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint,http://s3.example",
        "bucket,''",
        "bucket,s3://backups",
        "prefix,a/../b",
        "prefx,a",
        "secret-access-key,'private\ncmd=id'"
    })
    void shouldNameAnInvalidKeyButNotItsValue(String key, String value) {
        assertThatThrownBy(() -> bucket(key, value))
                .isInstanceOf(NotAccepted.class)
                .hasMessageContainingAll("Secret s3", "key " + key)
                .hasMessageNotContaining("private");
    }

    private static Bucket bucket(String key, String value) {
        Map<String, String> values =
                new HashMap<>(
                        Map.of(
                                "endpoint",
                                "https://s3.example:9000/",
                                "bucket",
                                "backups",
                                "access-key-id",
                                "id",
                                "secret-access-key",
                                "private"));
        values.put(key, value);
        return new Bucket("s3", SecretData.userValues(SecretData.secret(new ObjectMeta(), values)));
    }
}
