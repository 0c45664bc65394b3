package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RepositoriesTest {

    private static final String KEY = "0123456789abcdef";

    private static final Map<String, Map<String, String>> SECRETS =
            Map.of(
                    "s3",
                            Map.of(
                                    "endpoint",
                                    "s3.example",
                                    "bucket",
                                    "backups",
                                    "access-key-id",
                                    "id",
                                    "secret-access-key",
                                    "private",
                                    "prefix",
                                    "eu"),
                    "key", Map.of("key", KEY),
                    "broken", Map.of("key", KEY + "\ncmd=id"));

    @Test
    void shouldRestoreWithThePrefixAndTheKeyOfTheBackupSection() {
        // Given
        Repositories repositories =
                of(
                        "backup: { secret: s3, prefix: prod, encryptionSecret: key }, restore: { cluster: orders, optional: true }");

        // When
        Map<String, String> source = repositories.source(false, repositories.own(), Map.of());

        // Then
        assertThat(source)
                .containsEntry("location", "https://s3.example/backups/prod/shop/orders")
                .containsKey("optional")
                .doesNotContainKey(Repositories.ORIGINAL);
        assertThat(source.get("pgbackrest.conf")).contains("repo1-cipher-pass=" + KEY + "\n");
        assertThat(repositories.own().get("pgbackrest.conf"))
                .contains("repo1-cipher-pass=" + KEY + "\n");
    }

    @Test
    void shouldRestoreUnencryptedBackupsIntoAClusterWithEncryptedOnes() {
        // Given
        Repositories repositories =
                of(
                        "backup: { secret: s3, prefix: prod, encryptionSecret: key }, restore: { cluster: orders, secret: s3 }");

        // When
        Map<String, String> source = repositories.source(false, repositories.own(), Map.of());

        // Then
        assertThat(source).containsEntry("location", "https://s3.example/backups/eu/shop/orders");
        assertThat(source.get("pgbackrest.conf")).doesNotContain("cipher");
    }

    @Test
    void shouldNeverWriteUnencryptedBackupsIfEncryptionWasRequested() {
        assertThatThrownBy(of("backup: { secret: s3, encryptionSecret: s3 }")::own)
                .isInstanceOf(NotAccepted.class)
                .hasMessageContaining("Secret s3 needs an entry named key");
        assertThatThrownBy(of("backup: { secret: s3, encryptionSecret: broken }")::own)
                .isInstanceOf(NotAccepted.class)
                .hasMessageNotContaining(KEY);
        assertThatThrownBy(of("backup: { secret: s3, engine: wal-g, encryptionSecret: key }")::own)
                .hasMessageContaining("only pgBackRest");
    }

    @Test
    void shouldNotLetACopyArchiveIntoItsOriginalsRepositoryLater() {
        // Given: a copy of the same name in another Kubernetes cluster, whose restore section has
        // been removed
        Map<String, String> created =
                of("restore: { cluster: orders, secret: s3 }").source(false, Map.of(), Map.of());
        Map<String, String> running = of("nodes: 3").source(true, Map.of(), created);

        // When
        Repositories same = of("backup: { secret: s3 }");
        Repositories other = of("backup: { secret: s3, prefix: test }");

        // Then
        assertThatThrownBy(() -> same.source(true, same.own(), running))
                .isInstanceOf(NotAccepted.class)
                .hasMessageContaining("set another spec.backup.prefix");
        assertThat(other.source(true, other.own(), running))
                .containsOnlyKeys(Repositories.ORIGINAL);
    }

    @Test
    void shouldWriteTheRecoveryTargetAsOneOptionPerLine() {
        assertThat(source("time: '2026-11-22T02:57:00Z'"))
                .containsEntry("target", "--time=2026-11-22T02:57:00Z");
        assertThat(source("beforeXid: 700, timeline: 2"))
                .containsEntry("target", "--before-xid=700\n--timeline=2");
        assertThat(source("engine: pgbackrest")).containsEntry("target", "");
        assertThatThrownBy(() -> source("restorePoint: \"a\\n--to=/\""))
                .hasMessageContaining("spec.restore.restorePoint");
    }

    private static Map<String, String> source(String target) {
        return of("restore: { cluster: orders, secret: s3, " + target + " }")
                .source(false, Map.of(), Map.of());
    }

    private static Repositories of(String fields) {
        return new Repositories(
                new Blueprint(Resources.orders(fields), Resources.INSTALLATION),
                name -> Objects.requireNonNull(SECRETS.get(name)));
    }
}
