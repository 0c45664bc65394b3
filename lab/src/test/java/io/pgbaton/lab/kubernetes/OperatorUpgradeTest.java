package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Follows docs/operate/kubernetes-upgrade.md while clients write, on a cluster that also uses the
 * optional fields. {@link OperatorTest} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES) // Both sides run on two cores.
abstract class OperatorUpgradeTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    @BeforeAll
    static void create() throws IOException {
        ResourceCluster.createNamespaces("shop");
        TestBucket.start();
        TestBucket.describeTo(ORDERS, TestBucket.KEY);
        ORDERS.create(
                "database: orders",
                "nodes: 2",
                "imageTag: versions",
                "backup: { secret: s3 }",
                "parameters: { wal_level: logical, max_connections: 120 }",
                "metrics: true",
                "roles: [{ name: dba, superuser: true }]",
                "certificateNames: [orders.db.example.com]");
        ORDERS.awaitCondition("BackedUp", "True");
        ORDERS.awaitCondition("Healthy", "True");
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop", "storage");
    }

    @Test
    @Order(1)
    void shouldAdmitTheSuperuserUnderAnExtraNameButNotThroughThePool() {
        String login =
                "hostaddr=127.0.0.1 host=orders.db.example.com sslmode=verify-full sslrootcert=/run/secrets/tls/ca.crt dbname=postgres user=dba password="
                        + ORDERS.secret("role-dba", "password");
        assertThat(ORDERS.psql(ORDERS.primary(), login, "show is_superuser")).containsExactly("on");
        assertThatThrownBy(() ->
                        ORDERS.psql(
                                "orders-0",
                                ORDERS.secret("role-dba", "uri")
                                        .replace("-primary", "-rw")
                                        .replace(":5432", ":6432"),
                                "select"))
                .hasMessageContaining("authentication failed");
    }

    @Test
    @Order(2)
    void shouldExportMetricsThatPrometheusScrapes() throws IOException {
        // When
        TestPrometheus.start();

        // Then
        Kubectl.await(
                "both nodes to be scraped",
                () ->
                        TestPrometheus.query("sum(pg_up{cluster='" + ORDERS.id() + "'})")
                                .equals("2"));
        assertThat(TestPrometheus.query("sum(pg_replication_is_replica)")).isEqualTo("1");
        assertThat(TestPrometheus.query("min(pg_settings_max_connections)")).isEqualTo("120");
        TestPrometheus.stop();
    }

    @Test
    @Order(3)
    void shouldNameABlockerAndBuildTheNewSideAgainAfterACancellation() {
        // Given
        CLIENTS.start();
        Instant began = Instant.now();
        ORDERS.sql("create table keyless (id int)");
        ORDERS.edit("postgres: 18");
        ORDERS.awaitCondition("Progressing", "True UpgradeBlocked");
        assertThat(ORDERS.condition("Progressing")).contains("public.keyless");

        // When
        ORDERS.sql("drop table keyless");
        ORDERS.awaitCondition("Progressing", "True UpgradeReady");
        ORDERS.edit("postgres: 17");
        ResourceCluster.await(
                "the canceled side to be deleted",
                () -> !ORDERS.podUids().containsKey("orders-pg18-0"));
        ORDERS.awaitSettled();
        ORDERS.edit("postgres: 18");
        ORDERS.awaitCondition("Progressing", "True UpgradeReady");

        // Then
        assertThat(ORDERS.status().path("postgres").asInt()).isEqualTo(17);
        assertThat(
                        SHOP.run(
                                "get",
                                "pdb",
                                "orders-upgrade",
                                "--output=jsonpath={.status.currentHealthy} {.status.disruptionsAllowed}"))
                .isEqualTo("1 0");
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(4)
    void shouldSwitchOverAndBackWithoutAFailedStatement() {
        // Given
        Instant began = Instant.now();

        // When, Then
        switchTo(18, "switchover", "UpgradeSwitched");
        ORDERS.edit("postgres: 17");
        ORDERS.awaitCondition("Accepted", "False UpgradeInProgress");
        ORDERS.edit("postgres: 18");
        switchTo(17, "switchback", "UpgradeReady");
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(5)
    void shouldFinishWithABackupThatRestores() {
        // Given
        Instant began = Instant.now();
        switchTo(18, "switchover", "UpgradeSwitched");

        // When
        pgbaton("major-upgrade", "finish", "--confirm", ORDERS.id());
        ORDERS.awaitCondition("Healthy", "True");

        // Then
        ResourceCluster.await(
                "the old side to be deleted", () -> !ORDERS.podUids().containsKey("orders-0"));
        CLIENTS.assertUnharmedSince(began);
        CLIENTS.stop();
        // The command is refused while the new version's first backup is running.
        ResourceCluster.await("a backup", () -> pgbaton("backup", "now") != null);
        assertThat(pgbaton("--json", "drill", "now")).containsIgnoringCase("\"done\"");
    }

    @Test
    @Order(6)
    void shouldRefuseDataOfAnotherVersion() {
        // Given
        String standby =
                ORDERS.primary().equals("orders-pg18-0") ? "orders-pg18-1" : "orders-pg18-0";
        SHOP.run("exec", standby, "--", "sh", "-c", "echo 16 >/var/lib/postgresql/data/PG_VERSION");

        // When
        SHOP.run("delete", "pod", standby);

        // Then
        ORDERS.awaitCondition(
                "Configured", "False WrongVersion: " + standby + " runs PostgreSQL 18, but");
    }

    private static void switchTo(int version, String command, String state) {
        ResourceCluster.await(
                "the " + command + " to be possible",
                () -> pgbaton("major-upgrade", "status").contains("can be run now"));
        pgbaton("major-upgrade", command);
        ORDERS.awaitCondition("Progressing", "True " + state);
        assertThat(
                        ORDERS.sql(
                                "select current_setting('server_version_num')::int / 10000, current_setting('max_connections')"))
                .containsExactly(version + "|120");
        Kubectl.await(
                "the Service to route to the new primary",
                () -> SHOP.endpoints("orders-primary").equals(List.of(ORDERS.primary())));
    }

    private static String pgbaton(String... command) {
        return ChartRelease.SYSTEM.run(
                Stream.concat(
                                Stream.of(
                                        "exec",
                                        "deploy/failover-coordinator",
                                        "--",
                                        "pgbaton",
                                        "--cluster",
                                        ORDERS.id()),
                                Stream.of(command))
                        .toArray(String[]::new));
    }
}
