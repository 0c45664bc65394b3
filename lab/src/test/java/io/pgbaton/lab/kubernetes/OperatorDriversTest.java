package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs common drivers with the connection strings of a BatonCluster's Secret. {@link OperatorTest}
 * runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorDriversTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    private static final List<String> NAMES =
            Stream.of("pgjdbc", "psycopg", "asyncpg", "node-postgres", "pgx", "lib-pq")
                    .flatMap(driver -> Stream.of(driver + "/pool", driver + "/direct"))
                    .toList();

    /** pgjdbc and psycopg use a named prepared statement from its sixth execution on. */
    private static final int WRITES = 12;

    @BeforeAll
    static void create() {
        ResourceCluster.createNamespaces("shop");
        ORDERS.create(
                "database: orders", "roles: [{ name: reader, memberOf: [pg_read_all_data] }]");
        ORDERS.awaitSettled();
        ORDERS.sql("create table kept (id uuid primary key default gen_random_uuid(), n int)");
        SHOP.run("apply", "--filename=kubernetes/drivers.yaml");
        SHOP.run("wait", "--for=condition=Ready", "pod/drivers", Kubectl.TIMEOUT);
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    @Order(1)
    void shouldResetTheRoleAndTheSettings() {
        // Given
        pgbench("--initialize --quiet");

        // When
        String server =
                asReader(
                        "set role pg_read_all_data; set search_path = ''; select pg_backend_pid()");

        // Then
        assertThat(asReader("select pg_backend_pid(), current_user, current_schema"))
                .isEqualTo(server + "|reader|public");
        printReadRate("with the reset");
    }

    /** lib/pq binds an unnamed statement after a Sync, so any reset in between would destroy it. */
    @Test
    @Order(2)
    void shouldServeLibPqWithoutOptionsAsTheOnlyClientIfTheResetIsOff() {
        // Given
        String client = "/drivers/run lib-pq-without-options pool | head -n 20";

        // When
        ORDERS.edit("pgbouncer: { resetAfterTransaction: false }");
        ORDERS.awaitPoolSetting("server_reset_query_always|0");

        // Then
        assertThat(SHOP.run("exec", "drivers", "--", "sh", "-c", client).lines())
                .filteredOn(line -> line.matches("(kept|failed) .*"))
                .hasSize(20)
                .allMatch(line -> line.startsWith("kept "));
        printReadRate("without the reset");
    }

    @Test
    @Order(3)
    void shouldAcceptMoreClientsThanTheContainersSoftLimitOfFiles() {
        // When
        ORDERS.edit("pgbouncer: { maxClientConnections: 2000 }");
        ORDERS.awaitPoolSetting("max_client_conn|2000");

        // Then
        assertThat(pgbench("--select-only --client=1500 --transactions=1"))
                .contains("processed: 1500/1500");
    }

    @Test
    @Order(4)
    void shouldRunParameterizedStatementsWithAndWithoutTheReset() {
        // When
        SHOP.run("exec", "drivers", "--", "touch", "/tmp/start");
        awaitWritesOfAllDrivers();
        ORDERS.edit("pgbouncer: null");
        ORDERS.awaitPoolSetting("server_reset_query_always|1");
        awaitWritesOfAllDrivers();

        // Then
        assertThat(CLIENTS.logs().failedSince(Instant.EPOCH)).isEmpty();
    }

    @Test
    @Order(5)
    void shouldFailNoStatementThroughThePoolInASwitchover() {
        // When
        ORDERS.switchOverTo(standby());
        awaitWritesOfAllDrivers();

        // Then
        assertThat(CLIENTS.logs().failedSince(Instant.EPOCH))
                .allMatch(write -> write.client().endsWith("/direct"));
        CLIENTS.assertNothingLost();
    }

    @Test
    @Order(6)
    void shouldContinueAfterAFailover() {
        // When
        ORDERS.crashPrimary();

        // Then
        awaitWritesOfAllDrivers();
        CLIENTS.assertNothingLost();
    }

    private static void awaitWritesOfAllDrivers() {
        Instant since = Instant.now();
        ResourceCluster.await(
                "all drivers to write; see the log of the pod drivers",
                () -> {
                    Map<String, Long> counts =
                            CLIENTS.logs().writes(CLIENTS.logs().pods()).stream()
                                    .filter(write ->
                                            write.acknowledged() && write.at().isAfter(since))
                                    .collect(
                                            Collectors.groupingBy(
                                                    Clients.Write::client, Collectors.counting()));
                    return NAMES.stream().allMatch(name -> counts.getOrDefault(name, 0L) >= WRITES);
                });
    }

    /** Prints the figure that docs/reference/benchmarks.md has. */
    private static void printReadRate(String condition) {
        pgbench("--select-only --client=4 --time=15")
                .lines()
                .filter(line -> line.startsWith("tps"))
                .forEach(line -> System.out.println("pgbench " + condition + ": " + line));
    }

    private static String pgbench(String options) {
        return SHOP.run(
                "exec",
                standby(),
                "--container=postgres",
                "--",
                "bash",
                "-c",
                "ulimit -Sn 4096; pgbench --no-vacuum " + options + " \"$0\"",
                ORDERS.secret("app", "uri"));
    }

    private static String asReader(String statement) {
        return ORDERS.psql(standby(), ORDERS.secret("role-reader", "uri"), statement).getFirst();
    }

    private static String standby() {
        return ORDERS.primary().equals("orders-0") ? "orders-1" : "orders-0";
    }
}
