package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.store.Key;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Edits the fields that need a superuser, while clients write. {@link OperatorTest} runs this
 * class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorDatabasesTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    private static Instant began = Instant.EPOCH;

    @BeforeAll
    static void create() {
        ResourceCluster.createNamespaces("shop");
        ORDERS.create("database: orders");
        ORDERS.awaitSettled();
        CLIENTS.start();
        began = Instant.now();
    }

    @AfterEach
    void checkClients() {
        CLIENTS.assertUnharmedSince(began);
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    @Order(1)
    void shouldCreateDatabasesAndRolesWithoutARestart() {
        // Given
        Map<String, String> pods = ORDERS.podUids();

        // When
        ORDERS.edit(
                "roles: [{ name: stock_owner }, { name: user, memberOf: [pg_read_all_data] }], databases: [{ name: stock, owner: stock_owner, extensions: [pgcrypto] }]");
        ORDERS.awaitSettled();

        // Then
        awaitLogin("stock-owner");
        assertThat(
                        as(
                                "stock-owner",
                                "create table items (); select current_database(), length(gen_random_bytes(4))"))
                .containsExactly("stock|4");
        assertThat(as("user", "select count(*) > 0 from kept")).containsExactly("t");
        assertThatThrownBy(() -> as("user", "delete from kept"))
                .hasMessageContaining("permission denied");
        assertThat(ORDERS.sql("select rolname from pg_roles where rolsuper or rolcreaterole"))
                .containsExactly("postgres");
        assertThat(ORDERS.podUids()).isEqualTo(pods);
    }

    @Test
    @Order(2)
    void shouldChangeAPasswordAndRevokeWhatIsRemoved() {
        // Given
        String old = ORDERS.secret("role-user", "uri");
        ORDERS.edit("roles: [{ name: user, passwordSecret: mine }], databases: []");
        ORDERS.awaitCondition("Accepted", "False SecretMissing");

        // When
        SHOP.run(
                "create",
                "secret",
                "generic",
                "mine",
                "--from-literal=password=it's \"a\" \\ $(x) :@/\r\n");
        ORDERS.awaitSettled();

        // Then
        awaitLogin("user");
        assertThatThrownBy(() -> ORDERS.psql("orders-0", old, "select"))
                .hasMessageContaining("authentication failed");
        assertThatThrownBy(() -> as("user", "table kept"))
                .hasMessageContaining("permission denied");
        assertThat(ORDERS.sql("select rolcanlogin from pg_roles where rolname = 'stock_owner'"))
                .containsExactly("f");
        assertThat(ORDERS.psql(ORDERS.primary(), "stock", "select count(*) from items"))
                .containsExactly("0");
    }

    @Test
    @Order(3)
    void shouldApplyAccessRulesWithoutLockingPgbatonOut() {
        // Given
        ORDERS.edit("pgHba: [host all all 10.0.0.0/33 reject]");
        ORDERS.awaitCondition("Accepted", "False InvalidSpec: spec.pgHba");

        // When
        ORDERS.edit("pgHba: [hostssl orders app all scram-sha-256, host all all all reject]");
        ORDERS.awaitSettled();

        // Then
        for (String node : List.of("orders-0", "orders-1", "orders-2")) {
            String direct =
                    ORDERS.secret("role-user", "uri")
                            .replace("orders-rw", node)
                            .replace(":6432", ":5432");
            Kubectl.await(
                    node + " to reject the role",
                    () ->
                            SHOP.run(
                                            "exec",
                                            node,
                                            "--",
                                            "sh",
                                            "-c",
                                            "psql \"$0\" -c select 2>&1 || true",
                                            direct)
                                    .contains("pg_hba.conf rejects"));
        }
        // The role has recently used the pool, so the rule would raise the alert not-ready.
        ORDERS.edit("pgHba: []");
    }

    @Test
    @Order(3)
    void shouldApplyAnAddressRuleToThePoolsClients() {
        // Given
        String address = SHOP.run("get", "pod", "orders-0", "--output=jsonpath={.status.podIP}");
        String uri = ORDERS.secret("role-user", "uri");

        // When
        ORDERS.edit(
                "pgHba: [host all +pg_read_all_data 0.0.0.1/0 reject, host all user "
                        + address
                        + "/32 reject]");

        // Then
        Kubectl.await(
                "the pool to reject the address",
                () ->
                        SHOP.run(
                                        "exec",
                                        "orders-0",
                                        "--",
                                        "sh",
                                        "-c",
                                        "psql \"$0\" -c select 2>&1 || true",
                                        uri)
                                .contains("login rejected"));
        Kubectl.await(
                "another address to log in",
                () -> ORDERS.psql("orders-1", uri, "select 1").equals(List.of("1")));
        ORDERS.edit("pgHba: []");
    }

    @Test
    @Order(3)
    void shouldLetTheGatewayOperateAClusterButNotChangeItsFile() {
        // Given
        String gateway =
                ChartRelease.SYSTEM.run(
                        "exec", "deploy/gateway", "--", "cat", "/run/secrets/tls/tls-combined.pem");

        // Then
        for (String command : List.of("hold --reason test", "release", "switchover --dry-run")) {
            ChartRelease.SYSTEM.run(
                    "exec", "deploy/gateway", "--", "sh", "-c", "pgbaton " + command);
        }
        assertThatThrownBy(() ->
                        ChartRelease.etcdctl(gateway, "put " + Key.spec(ORDERS.id()).path() + " x"))
                .hasMessageContaining("permission denied");
    }

    @Test
    @Order(4)
    void shouldChangeTheImageAndPreloadALibraryWithOneSwitchover() {
        // Given
        int timeline = ORDERS.timeline();
        ORDERS.edit("databases: [{ name: orders, extensions: [pg_stat_statements, vector] }]");
        ORDERS.awaitCondition("Configured", "False StatementFailed");
        assertThat(ORDERS.condition("Configured"))
                .contains("extension \"vector\" is not available");

        // When
        ORDERS.edit(
                "imageTag: extended, parameters: { shared_preload_libraries: pg_stat_statements, pg_stat_statements.max: 700, shared_buffers: 64MB }");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.timeline()).isEqualTo(timeline + 1);
        assertThat(
                        ORDERS.sql(
                                "select count(*) > 0, current_setting('shared_buffers'), '[1]'::vector from pg_stat_statements"))
                .containsExactly("t|64MB|[1]");
        assertThat(onEachNode("pg_stat_statements.max")).containsOnly("700");
        assertThat(onEachNode("shared_preload_libraries"))
                .containsOnly("libpqwalreceiver,pg_stat_statements,pgbaton_commit_guard");
    }

    @Test
    @Order(5)
    void shouldKeepThePreviousLibrariesIfANodeRejectsTheNewOnes() {
        // Given
        int timeline = ORDERS.timeline();

        // When
        ORDERS.edit("parameters: { shared_preload_libraries: pg_stat_statments }");
        Kubectl.await(
                "the library to be rejected",
                () ->
                        ORDERS.condition("Configured")
                                .contains("could not access file \"pg_stat_statments\""));
        ORDERS.edit(
                "parameters: { shared_preload_libraries: pg_stat_statements, pg_stat_statements.max: many }");
        Kubectl.await(
                "the value to be rejected",
                () -> ORDERS.condition("Configured").contains("invalid value for parameter"));

        // Then
        ORDERS.awaitCondition("Healthy", "True");
        assertThat(onEachNode("pg_stat_statements.max")).containsOnly("700");
        ORDERS.edit("parameters: { pg_stat_statements.max: 700 }");
        ORDERS.awaitSettled();
        assertThat(ORDERS.timeline()).isEqualTo(timeline);
    }

    private static List<String> onEachNode(String setting) {
        return Stream.of("orders-0", "orders-1", "orders-2")
                .map(node -> ORDERS.psql(node, "postgres", "show " + setting).getFirst())
                .toList();
    }

    /** The pool's pod can receive a password later than the primary's. */
    private static void awaitLogin(String role) {
        Kubectl.await(role + " to log in", () -> as(role, "select 1").equals(List.of("1")));
    }

    private static List<String> as(String role, String statement) {
        return ORDERS.psql("orders-0", ORDERS.secret("role-" + role, "uri"), statement);
    }
}
