package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Creates, edits, upgrades and deletes one cluster. {@link OperatorTest} runs this class. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorLifecycleTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    @BeforeAll
    static void createNamespaces() {
        ResourceCluster.createNamespaces("shop");
    }

    @AfterAll
    static void deleteNamespaces() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    @Order(1)
    void shouldCreateAReplicatingClusterWithAConnectionUri() {
        // When
        SHOP.run("apply", "--filename=../k8s/orders.yaml");
        ORDERS.awaitSettled();

        // Then
        assertThat(SHOP.run("get", "batonclusters", "--all-namespaces"))
                .containsPattern("shop +orders +3/3 +orders-[0-2] +possible +none +Healthy");
        assertThat(ORDERS.sql("show max_connections")).containsExactly("200");
        assertThat(ORDERS.sql("show shared_buffers")).containsExactly("256MB");
        assertThat(ORDERS.timeline()).as("the parameters needed no switchover").isOne();
        assertThat(
                        ORDERS.psql(
                                ORDERS.primary(),
                                "postgres",
                                "select count(*) from pg_stat_replication join pg_stat_ssl using (pid) where ssl and sync_state = 'quorum'"))
                .containsExactly("2");
        String uri = ORDERS.secret("app", "uri");
        assertThat(
                        ORDERS.psql(
                                "orders-0",
                                uri.replace(
                                        "require",
                                        "verify-full&sslrootcert=/run/secrets/tls/ca.crt"),
                                "select current_database()"))
                .containsExactly("orders");
        assertThat(
                        ORDERS.psql(
                                "orders-0",
                                uri.replace("-rw", "-ro").replace(":6432", ":5432"),
                                "select pg_is_in_recovery()"))
                .containsExactly("t");
        assertThatThrownBy(
                        () -> ORDERS.psql("orders-0", uri.replace("require", "disable"), "select"))
                .hasMessageContaining("SSL required");
    }

    @Test
    @Order(2)
    void shouldApplyEditsWithOneSwitchoverAndNoFailedStatement() {
        // Given
        CLIENTS.start();
        Instant began = Instant.now();
        int timeline = ORDERS.timeline();

        // When
        ORDERS.edit(
                "resources: { memory: 768Mi }, parameters: { max_connections: 210, work_mem: 8MB, wal_level: logical }");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.timeline()).isEqualTo(timeline + 1);
        assertThat(SHOP.list("pods", "app.kubernetes.io/name=postgres"))
                .extracting(pod -> pod.at("/spec/containers/0/resources/limits/memory").asText())
                .containsExactly("768Mi", "768Mi", "768Mi");
        assertThat(
                        ORDERS.sql(
                                "select current_setting('max_connections'), current_setting('work_mem'), current_setting('wal_level'), current_setting('shared_buffers')"))
                .containsExactly("210|8MB|logical|192MB");
        ORDERS.awaitEvent("io.pgbaton.pool.applied");
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(3)
    void shouldAddANodeAndRemoveItWhileItIsThePrimary() {
        // Given
        Instant began = Instant.now();
        ORDERS.edit("nodes: 4");
        ORDERS.awaitSettled();
        ORDERS.switchOverTo("orders-3");

        // When
        ORDERS.edit("nodes: 3");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.podUids()).doesNotContainKey("orders-3");
        assertThat(SHOP.run("get", "services", "--output=name")).doesNotContain("orders-3");
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(4)
    void shouldKeepRunningAfterInvalidEdits() {
        // Given
        Instant began = Instant.now();
        String primary = ORDERS.primary();

        // When, Then
        assertThatThrownBy(() -> ORDERS.edit("database: other"))
                .hasMessageContaining("cannot be renamed");
        ORDERS.edit("nodes: 4");
        ORDERS.awaitCondition("Accepted", "False OutdatedVolume");
        ORDERS.edit("nodes: 3, parameters: { max_connections: 150, max_worker_processes: 9 }");
        ORDERS.awaitCondition("Accepted", "False LimitsConflict");
        ORDERS.edit(
                "parameters: { max_connections: 210, max_worker_processes: null, primary_conninfo: host=elsewhere }");
        ORDERS.awaitCondition("Accepted", "False InvalidSpec: spec.parameters.primary_conninfo");
        ORDERS.edit("parameters: { primary_conninfo: null, archive_command: id }");
        Kubectl.await(
                "the parameter to be refused",
                () -> ORDERS.condition("Healthy").contains("archive_command"));
        ORDERS.edit("parameters: { archive_command: null }, storage: { size: 30Gi }");
        ORDERS.awaitCondition("Accepted", "False VolumeNotEnlarged");
        SHOP.run("patch", "storageclass", "standard", "--patch=allowVolumeExpansion: true");
        ORDERS.awaitCondition("Accepted", "True");
        SHOP.run("patch", "storageclass", "standard", "--patch=allowVolumeExpansion: false");
        assertThat(SHOP.list("persistentvolumeclaims", ORDERS.selector()))
                .extracting(claim -> claim.at("/spec/resources/requests/storage").asText())
                .containsOnly("30Gi");
        ORDERS.edit("imageTag: missing");
        Kubectl.await(
                "a standby to lack its image",
                () -> SHOP.run("get", "pods").contains("ErrImageNeverPull"));
        ORDERS.edit("imageTag: null");
        ORDERS.awaitSettled();
        assertThat(ORDERS.primary()).isEqualTo(primary);
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(5)
    void shouldRestartNoDatabaseWhenTheChartIsUpgraded() {
        // Given
        Instant began = Instant.now();
        Map<String, String> pods = ORDERS.podUids();
        int timeline = ORDERS.timeline();

        // When: the archive has the same images under this tag
        ChartRelease.helm("upgrade", "--reuse-values", "--set=images.tag=retagged");

        // Then
        ORDERS.awaitCondition("RestartPending", "True OperatorUpgraded");
        ORDERS.awaitSettled();
        assertThat(ORDERS.podUids()).isEqualTo(pods);
        assertThat(ORDERS.timeline()).isEqualTo(timeline);
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(6)
    void shouldLowerALimitAndTheMemoryWithoutChangingThePrimary() {
        // Given
        int timeline = ORDERS.timeline();

        // When
        ORDERS.edit("resources: { memory: 640Mi }, parameters: { max_connections: 90 }");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.timeline()).isEqualTo(timeline);
        for (String node : List.of("orders-0", "orders-1", "orders-2")) {
            assertThat(
                            ORDERS.psql(
                                    node,
                                    "postgres",
                                    "select current_setting('max_connections'), current_setting('shared_buffers')"))
                    .containsExactly("90|160MB");
        }
        CLIENTS.assertNothingLost();
    }

    @Test
    @Order(7)
    void shouldBringTheDataBackWhenADeletedResourceIsAppliedAgain() {
        // Given
        CLIENTS.stop();
        ORDERS.sql("create table before_deletion as select 42");
        String uri = ORDERS.secret("app", "uri");
        String id = ORDERS.id();
        ORDERS.delete();
        assertThatThrownBy(() -> ChartRelease.pgbaton("--cluster", id, "status"))
                .hasMessageContaining("no cluster is declared");

        // When
        ORDERS.apply(
                """
                apiVersion: pgbaton.io/v1alpha1
                kind: BatonCluster
                metadata: { name: orders }
                spec: { nodes: 2, database: orders, pools: 1, storage: { size: 20Gi }, parameters: { max_connections: 90, wal_level: logical } }
                """);
        ORDERS.awaitCondition("Accepted", "False TooFewNodes");
        ORDERS.edit("nodes: 3");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.secret("app", "uri")).isEqualTo(uri);
        assertThat(ORDERS.sql("table before_deletion")).containsExactly("42");
    }

    @Test
    @Order(8)
    void shouldWaitForConsentWhenEtcdHasLostTheCluster() {
        // Given
        String primary = ORDERS.primary();
        ChartRelease.etcdctl("del --prefix /pgbaton/v1/clusters/");
        ORDERS.awaitCondition("Accepted", "False StateLost");
        assertThat(ORDERS.condition("FailoverPossible")).doesNotStartWith("True");

        // When
        SHOP.run("annotate", "batoncluster", "orders", "pgbaton.io/recover=yes");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.primary()).isEqualTo(primary);
        assertThat(ORDERS.sql("table before_deletion")).containsExactly("42");
        assertThat(
                        SHOP.run(
                                "get",
                                "batoncluster",
                                "orders",
                                "--output=jsonpath={.metadata.annotations}"))
                .doesNotContain("pgbaton.io/recover");
    }
}
