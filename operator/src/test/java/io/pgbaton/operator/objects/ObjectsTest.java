package io.pgbaton.operator.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        ClusterSpec spec =
                ClusterFile.read(
                                ClusterFileText.of(
                                        blueprint(fields), blueprint(fields).sides().active()),
                                "test")
                        .spec();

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
                .contains("archive_timeout = 5min");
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
                    metrics: true                     | true  | false
                    podLabels: { team: a }            | true  | true
                    podAnnotations: { team: a }       | true  | true
                    affinity: { nodeAffinity: {} }    | true  | true
                    priorityClassName: high           | true  | true
                    serviceAccountName: s3            | true  | true
                    pgbouncer: { poolSize: 5 }        | false | false
                    pgbouncer: { maxClientConnections: 5000 } | false | false
                    pgbouncer: { maxClientConnections: 5001 } | false | true
                    services: { primary: {} }         | false | false
                    import: { secret: old }           | false | false
                    nodes: 4, pools: 3                | false | false
                    parameters: { work_mem: 8MB }     | false | false
                    """)
    void shouldMarkForARestartOnlyThePodsThatAnEditAffects(
            String edit, boolean nodes, boolean pools) {
        assertThat(!hash(nodes(blueprint(edit))).equals(hash(nodes(blueprint("")))))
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
                                true,
                                List.of()));

        // Then
        assertThat(hash(nodes(upgraded))).isEqualTo(hash(nodes(blueprint(""))));
        assertThat(hash(PoolSet.of(upgraded))).isEqualTo(hash(PoolSet.of(blueprint(""))));
        assertThat(nodes(upgraded).getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    }

    /** If these hashes changed, an upgrade of the operator would restart every database. */
    @Test
    void shouldComputeTheSameHashesAsEarlierVersions() {
        assertThat(List.of(hash(nodes(blueprint(""))), hash(PoolSet.of(blueprint("")))))
                .containsExactly("2d772b45453e78cd", "a4c49a8bdda4f094");
    }

    @Test
    void shouldApplyThePodSettingsToNodesAndPools() {
        // Given
        Blueprint blueprint =
                blueprint(
                        "podLabels: { team: a }, podAnnotations: { note: b }, priorityClassName: high, serviceAccountName: s3, affinity: { nodeAffinity: {} }");

        // Then
        assertThat(List.of(nodes(blueprint), PoolSet.of(blueprint)))
                .extracting(set -> set.getSpec().getTemplate())
                .allSatisfy(pod -> {
                    assertThat(pod.getMetadata().getLabels()).containsEntry("team", "a");
                    assertThat(pod.getMetadata().getAnnotations()).containsEntry("note", "b");
                    assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("high");
                    assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("s3");
                    assertThat(pod.getSpec().getAffinity().getNodeAffinity()).isNotNull();
                });
    }

    @Test
    void shouldConfigureEachSideForItsVersion() {
        // Given
        Names names = new Names("shop", "orders");
        Side old = new Side(names, 15, true);
        Side next = Side.upgraded(names, 18);
        Blueprint blueprint =
                new Blueprint(
                        Resources.orders("postgres: 18, backup: { secret: s3 }"),
                        Resources.INSTALLATION,
                        new Sides(old, next, "orders-1"));

        // When
        List<ConfigMap> files = ConfigFiles.of(blueprint);

        // Then
        assertThat(files.get(0).getData().get("postgresql.conf"))
                .doesNotContain("reserved_connections");
        assertThat(files.get(1).getData().get("postgresql.conf")).contains("reserved_connections");
        assertThat(files.get(0).getData().get("pg_hba.conf"))
                .contains("hostssl all pgbaton_repl all");
        assertThat(NodeSet.version(NodeSet.of(blueprint, old))).isEqualTo(15);
        assertThat(ClusterFileText.of(blueprint, old)).contains("db-15", "orders-2.shop.svc");
        assertThat(ClusterFileText.of(blueprint, next)).contains("db-18", "orders-pg18-2.shop.svc");
    }

    @Test
    void shouldResetAConnectionCompletelyOnlyInSessionMode() {
        assertThat(poolSettings("poolMode: session, poolSize: 7, resetAfterTransaction: true"))
                .contains("pool_mode = session\n", "default_pool_size = 7\n")
                .doesNotContain("server_reset_query", "pool_mode = transaction");
    }

    @Test
    void shouldResetAfterEachTransactionUnlessThatIsTurnedOff() {
        assertThat(poolSettings("resetAfterTransaction: false"))
                .doesNotContain("server_reset_query");
        assertThat(poolSettings("poolMode: transaction"))
                .contains("server_reset_query_always = 1", "RESET ROLE");
    }

    private static String poolSettings(String fields) {
        return ConfigFiles.of(blueprint("pgbouncer: { " + fields + " }"))
                .getLast()
                .getData()
                .getOrDefault("pgbouncer.ini", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "podLabels: { pgbaton.io/role: primary }",
                "podLabels: { app.kubernetes.io/name: gateway }",
                "podAnnotations: { pgbaton.io/spec-hash: x }",
                "affinity: { nodeAffinity: none }"
            })
    void shouldRefusePodSettingsThatAreReservedOrMalformed(String field) {
        assertThatThrownBy(() -> nodes(blueprint(field)))
                .isInstanceOf(NotAccepted.class)
                .hasMessageStartingWith("spec." + field.substring(0, field.indexOf(':')));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*.db.example.com",
                "gateway",
                "orders-rw.crm",
                "orders-rw.crm.svc",
                "etcd-0.etcd.pgbaton-system.svc.corp.example",
                "a.b.cluster.local",
                "orders-rw.crm.SVC",
                "db.example.com.",
                "10.96.0.1"
            })
    void shouldKeepAnotherServersNameOutOfTheCertificates(String name) {
        // Given
        Blueprint blueprint =
                blueprint("certificateNames: [orders.db.example.com, '" + name + "']");
        Certificates certificates = new Certificates(blueprint.names(), blueprint.spec());

        // Then
        assertThatThrownBy(certificates::requireExternalNames)
                .hasMessageContainingAll("spec.certificateNames", name);
        assertThat(certificates.bySecret().values())
                .allSatisfy(subject ->
                        assertThat(subject.hosts())
                                .contains("orders.db.example.com")
                                .doesNotContain(name));
    }

    @Test
    void shouldGiveVolumesAndPasswordsNoOwner() {
        assertThat(nodes(blueprint("")).getSpec().getPersistentVolumeClaimRetentionPolicy())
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

    private static StatefulSet nodes(Blueprint blueprint) {
        return NodeSet.of(blueprint, blueprint.sides().active());
    }

    private static Blueprint blueprint(String fields) {
        return new Blueprint(Resources.orders(fields), Resources.INSTALLATION);
    }
}
