package io.pgbaton.operator.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectsTest {

    @Test
    void shouldKeepTheNameInEtcdStableAndUnambiguous() {
        assertThat(new Names("shop", "orders").cluster()).isEqualTo("shop-orders-644f7b8c");
        assertThat(new Names("a-b", "c").cluster()).isNotEqualTo(new Names("a", "b-c").cluster());
        Names longest = new Names("n".repeat(63), "c".repeat(40));
        assertThat(longest.backupUser()).hasSizeLessThanOrEqualTo(64);
        assertThat(longest.cluster())
                .isNotEqualTo(new Names("n".repeat(63), "d".repeat(40)).cluster());
    }

    @Test
    void shouldWriteAValidClusterFileInWhichValuesStayText() {
        // Given
        String fields =
                "allowedDifferences: ['login:old'], nodes: 5, failover: { silence: 5s }, parameters: { max_connections: 200, jit: false, random_page_cost: 1.1, log_line_prefix: '%m }, restart: { command: [x] ' }";

        // When
        ClusterSpec spec = ClusterFile.read(ClusterFileText.of(blueprint(fields)), "test").spec();

        // Then
        assertThat(spec.nodes())
                .hasSize(5)
                .last()
                .extracting(ClusterSpec.Node::host)
                .isEqualTo("orders-4.shop.svc");
        assertThat(spec.failover().silence()).isEqualTo(Duration.ofSeconds(5));
        assertThat(spec.parameters())
                .containsEntry("max_connections", "200")
                .containsEntry("random_page_cost", "1.1")
                .containsEntry("log_line_prefix", "%m }, restart: { command: [x] ")
                .containsKey("jit");
        assertThat(spec.allowedDifferences()).containsExactly("login:old");
        assertThat(spec.restart()).isNull();
    }

    @Test
    void shouldAdaptTheSharedConfigurationFiles() {
        List<ConfigMap> files = ConfigFiles.of(blueprint(""));
        assertThat(files.getFirst().getData().get("postgresql.conf"))
                .contains("wal_log_hints = on", "max_slot_wal_keep_size = 256MB")
                .doesNotContain("archive_mode", "archive_command", "archive_timeout");
        assertThat(
                        ConfigFiles.of(blueprint("backup: { secret: s3 }"))
                                .getFirst()
                                .getData()
                                .get("postgresql.conf"))
                .contains("archive_timeout = 60s");
        assertThat(files.getLast().getData().get("pgbouncer.ini"))
                .contains(
                        "%include /run/pgbouncer/shop-orders-644f7b8c.ini\n",
                        "admin_users = pgbaton_pool\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            resources: { memory: 2Gi }        | true  | false
            resources: { cpu: 2 }             | true  | false
            imageTag: other                   | true  | false
                    backup: { secret: s3 }            | true  | false
                    parameters: { pgaudit.log: ddl }  | true  | false
                    restore: { cluster: old }         | false | false
                    roles: [{ name: reporting }]      | false | false
                    databases: [{ name: stock }]      | false | false
                    pgHba: [host all all all reject]  | false | false
            nodeSelector: { disk: ssd }       | true  | true
            resources: { memory: 1024Mi }     | false | false
            nodes: 4, pools: 3                | false | false
            parameters: { work_mem: 8MB }     | false | false
            """)
    void shouldMarkForARestartOnlyThePodsThatAnEditAffects(
            String edit, boolean nodes, boolean pools) {
        assertThat(!hash(NodeSet.of(blueprint(edit))).equals(hash(NodeSet.of(blueprint("")))))
                .isEqualTo(nodes);
        assertThat(!hash(PoolSet.of(blueprint(edit))).equals(hash(PoolSet.of(blueprint("")))))
                .isEqualTo(pools);
    }

    @Test
    void shouldMarkNoPodForARestartAfterAnUpgradeOfTheChart() {
        // Given
        Blueprint upgraded =
                new Blueprint(
                        Resources.orders(""),
                        new Installation(
                                "pgbaton-system",
                                List.of("shop"),
                                "registry/pgbaton",
                                "2",
                                "amd64",
                                "Always",
                                List.of("login"),
                                List.of("https://other:2379"),
                                true));

        // Then
        assertThat(hash(NodeSet.of(upgraded))).isEqualTo(hash(NodeSet.of(blueprint(""))));
        assertThat(hash(PoolSet.of(upgraded))).isEqualTo(hash(PoolSet.of(blueprint(""))));
        assertThat(NodeSet.of(upgraded).getSpec().getUpdateStrategy().getType())
                .isEqualTo("OnDelete");
    }

    /** If these hashes changed, an upgrade of the operator would restart every database. */
    @Test
    void shouldComputeTheSameHashesAsEarlierVersions() {
        assertThat(List.of(hash(NodeSet.of(blueprint(""))), hash(PoolSet.of(blueprint("")))))
                .containsExactly("2d772b45453e78cd", "a4c49a8bdda4f094");
    }

    @Test
    void shouldGiveVolumesAndPasswordsNoOwner() {
        assertThat(NodeSet.of(blueprint("")).getSpec().getPersistentVolumeClaimRetentionPolicy())
                .isNull();
        assertThat(Secrets.ofRole(blueprint(""), "app").getOwnerReferences()).isEmpty();
    }

    @Test
    void shouldReadARolesPasswordBackFromThePoolsFile() {
        Map<String, String> file =
                Secrets.poolUsers(Map.of("app", "it's \"a\" \\ $1\"", "app2", "other"));
        assertThat(Secrets.poolPassword(file, "app")).contains("it's \"a\" \\ $1\"");
        assertThat(Secrets.poolPassword(file, "ap")).isEmpty();
    }

    private static String hash(StatefulSet set) {
        return Objects.requireNonNull(
                set.getSpec().getTemplate().getMetadata().getAnnotations().get(Pods.SPEC_HASH));
    }

    private static Blueprint blueprint(String fields) {
        return new Blueprint(Resources.orders(fields), Resources.INSTALLATION);
    }
}
