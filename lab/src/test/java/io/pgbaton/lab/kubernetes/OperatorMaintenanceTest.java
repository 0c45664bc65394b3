package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Subjects one cluster to dumps, migrations, lost Secrets and volumes, and drains. {@link
 * OperatorTest} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorMaintenanceTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    @BeforeAll
    static void create() {
        ResourceCluster.createNamespaces("shop");
        ORDERS.create(
                "database: orders", "parameters: { wal_level: logical, max_worker_processes: 4 }");
        ORDERS.awaitSettled();
        ORDERS.sql("create table items as select 1 as id; create view listed as table items");
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    @Order(1)
    void shouldStartWithLogicalDecodingAndALimitBelowTheDefault() {
        assertThat(ORDERS.sql("show max_worker_processes")).containsExactly("4");
        assertThat(
                        ORDERS.psql(
                                ORDERS.primary(),
                                "orders",
                                "select slot_name from pg_create_logical_replication_slot('changes', 'pgoutput', true)"))
                .containsExactly("changes");
    }

    @Test
    @Order(2)
    void shouldDumpDirectlyAndKeepADumpsSettingsFromThePoolsOtherClients() {
        // When: the first statement of pg_dump, which leaves its server connection in the pool
        ORDERS.sql("select pg_catalog.set_config('search_path', '', false)");

        // Then
        assertThat(ORDERS.sql("table items")).containsExactly("1");
        assertThat(shell("pg_dump \"$0\"", "direct-uri"))
                .contains("COPY public.items", "FROM public.items");
        assertThat(
                        shell(
                                        "pg_dump \"$0\" >/dev/null & while kill -0 $! 2>/dev/null; do psql -Atc 'table items' \"$0\" 2>&1; done",
                                        "uri")
                                .lines())
                .containsOnly("1");
    }

    @Test
    @Order(3)
    void shouldRunTwoMigrationsOneAfterTheOtherOnTheDirectUri() {
        // Given: each migration waits until the other has asked for the lock, or has finished
        ORDERS.sql("create table steps (id serial, step text)");
        String migration =
                """
                select pg_advisory_lock(7);
                insert into steps (step) values ('begin');
                do 'begin while not exists (select from pg_locks where locktype = ''advisory'' and not granted)
                    and (select count(*) from steps) = 1 loop perform pg_sleep(0.1); end loop; end';
                insert into steps (step) values ('end');
                select pg_advisory_unlock(7);
                """;

        // When
        shell(
                "for one in 1 2; do psql \"$0\" <<'SQL' &\n" + migration + "SQL\ndone; wait",
                "direct-uri");

        // Then
        assertThat(ORDERS.sql("select step from steps order by id"))
                .containsExactly("begin", "end", "begin", "end");
    }

    @Test
    @Order(4)
    void shouldCloneTheFirstNodeIfItLosesItsVolumeTogetherWithEtcdsRecord() {
        // Given
        ORDERS.switchOverTo("orders-1");
        ChartRelease.etcdctl("del --prefix /pgbaton/v1/clusters/");
        SHOP.run("delete", "pvc", "data-orders-0", "--wait=false");
        SHOP.run("delete", "pod", "orders-0");
        ORDERS.awaitCondition("Accepted", "False StateLost");

        // When
        SHOP.run("annotate", "batoncluster", "orders", "pgbaton.io/recover=yes");
        ORDERS.awaitRecovered();

        // Then
        assertThat(SHOP.run("logs", "orders-0"))
                .contains("will clone the primary")
                .doesNotContain("initializing");
        assertThat(ORDERS.primary()).isEqualTo("orders-1");
        assertThat(ORDERS.psql("orders-0", "orders", "table items")).containsExactly("1");
    }

    @Test
    @Order(5)
    void shouldReplaceLostPasswordsWhileClientsWrite() {
        // Given
        CLIENTS.start();
        Instant began = Instant.now();
        String login =
                "host=orders-primary dbname=postgres sslmode=require user=pgbaton password="
                        + ORDERS.secret("passwords", "pgbaton");
        Map<String, String> pods = ORDERS.podUids();
        SHOP.run("delete", "secret", "orders-passwords");
        ORDERS.awaitCondition("Accepted", "False PasswordsMissing");

        // When
        SHOP.run("annotate", "batoncluster", "orders", "pgbaton.io/new-passwords=yes");
        ORDERS.awaitSettled();

        // Then: a switchover needs the new passwords of all roles
        assertThatThrownBy(() -> ORDERS.psql("orders-0", login, "select"))
                .hasMessageContaining("authentication failed");
        assertThat(ORDERS.podUids()).isEqualTo(pods);
        ORDERS.switchOverTo(ORDERS.primary().equals("orders-2") ? "orders-1" : "orders-2");
        CLIENTS.assertUnharmedSince(began);
    }

    @Test
    @Order(6)
    @Timeout(
            value = 20,
            unit = TimeUnit.MINUTES) // Two restarts of etcd, and two waits for the kubelets.
    void shouldReplaceALostAuthorityWhileClientsWrite() {
        // Given
        Instant began = Instant.now();
        String old = ORDERS.secret("app", "ca.crt");
        String oldCertificate = ORDERS.secret("postgres-tls", "tls-combined.pem");
        SYSTEM.run("delete", "secret", "pgbaton-authority");

        // When
        SYSTEM.run("annotate", "deploy/operator", "pgbaton.io/authority=new");
        ORDERS.awaitCondition("Progressing", "True NewAuthorityTrusted");
        SYSTEM.run("annotate", "--overwrite", "deploy/operator", "pgbaton.io/authority=switch");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.secret("app", "ca.crt")).doesNotContain(old);
        assertThatThrownBy(() -> ChartRelease.etcdctl(oldCertificate, "get /pgbaton/v1/"))
                .hasMessageContaining("deadline exceeded");
        ORDERS.switchOverTo(ORDERS.primary().equals("orders-0") ? "orders-1" : "orders-0");
        CLIENTS.assertUnharmedSince(began);
        ResourceCluster.await(
                "the gateway to read from Kafka",
                () ->
                        ChartRelease.pgbaton(
                                        "--gateway=https://localhost:8080",
                                        "--cluster",
                                        ORDERS.id(),
                                        "events",
                                        "--since=" + began)
                                .contains("switchover"));
    }

    @Test
    @Order(7)
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // Three drains and a power loss on two cores.
    void shouldFailOverAHostAfterEveryHostWasDrained() {
        // Given
        for (String host : List.of("node-1", "node-2", "node-3")) {
            SHOP.run(
                    "drain",
                    host,
                    "--ignore-daemonsets",
                    "--delete-emptydir-data",
                    Kubectl.TIMEOUT);
            SHOP.run("uncordon", host);
            ORDERS.awaitRecovered();
        }
        ResourceCluster.await(
                "the health-monitors to be apart",
                () ->
                        SYSTEM.pods("app.kubernetes.io/name=health-monitor").stream()
                                        .filter(Kubectl.Pod::ready)
                                        .map(Kubectl.Pod::node)
                                        .distinct()
                                        .count()
                                == 3);
        ORDERS.edit("pools: 2");
        ORDERS.awaitRecovered();
        ORDERS.awaitCondition("FailoverPossible", "True");
        CLIENTS.logs().awaitWrites(CLIENTS.logs().pods());
        String old = ORDERS.primary();

        // When
        String host = ORDERS.losePrimarysHost(CLIENTS.logs());

        // Then
        Hosts.kube("start", host);
        ResourceCluster.await(
                "the new primary to be reported",
                () -> !List.of(old, "").contains(ORDERS.primary()));
        ORDERS.awaitRecovered();
        CLIENTS.assertNothingLost();
    }

    /** Runs a script in a node's pod, with a key of the application's Secret as $0. */
    private static String shell(String script, String key) {
        return SHOP.run("exec", "orders-0", "--", "bash", "-c", script, ORDERS.secret("app", key));
    }
}
