package io.pgbaton.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.distance.Distance;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the lab can kill, freeze, partition and restart hosts. All hosts are restored after
 * each test, because the tests share one lab.
 */
@Tag("long-lab")
class LabIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static Lab lab;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().nodes(3).pgbouncer(true).start();
    }

    @AfterAll
    static void closeLab() {
        lab.close();
    }

    @AfterEach
    void makeWhole() {
        lab.healAll();
        lab.hosts().forEach(lab::thaw);
        lab.hosts().forEach(lab::start);
        awaitStreams(2);
    }

    @Test
    void shouldHaveOnePrimaryThatAllOthersStreamFrom() {
        // When
        PostgresServer primary = lab.primary().orElseThrow();

        // Then
        assertThat(primary.name()).isEqualTo("pg1");
        assertThat(new ClusterInspector(lab.nodes()).streamingFrom(primary)).isEqualTo(2);
    }

    /**
     * Requires real-time priority for only one kernel worker thread: the kernel can start new
     * workers at any time, and those keep the default priority.
     */
    @Test
    void shouldGiveRealTimePriorityToAKernelWorkerThatCompletesSyncs() throws IOException {
        // Given
        List<Path> workers;
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            workers = processes.filter(LabIT::endsSyncs).toList();
        }
        assumeThat(workers).as("a machine that shows its kernel's threads").isNotEmpty();

        // Then
        assertThat(workers).anySatisfy(worker -> assertThat(realTimeRank(worker)).isPositive());
    }

    private static boolean endsSyncs(Path process) {
        try {
            return Files.readString(process.resolve("comm")).matches("kworker/\\d+:\\d+H.*\\s*");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the real-time priority of a process. According to proc(5), rt_priority is field 40 of
     * the stat file, and the name in parentheses is field 2.
     */
    private static int realTimeRank(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[40 - 3]);
    }

    /** pg_dump and pg_upgrade take objects with lower OIDs for built-in ones. */
    @Test
    void shouldCreateItsObjectsWithTheOidsOfUserObjects() throws SQLException {
        assertThat(
                        one(
                                "pg1",
                                """
                                select min(oid) >= 16384 from (
                                  select oid from pg_roles where rolname = 'app'
                                  union all select oid from pg_database where datname = 'orders') created
                                """))
                .isEqualTo("t");
    }

    @Test
    void shouldReplicateWhatIsWrittenThroughThePool() throws SQLException {
        // Given
        try (Connection pool = lab.pgbouncer().connect(new Properties());
                Statement statement = pool.createStatement()) {
            statement.execute("CREATE TABLE letters AS SELECT 'a' AS letter");
        }

        // Then
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(one("pg3", "SELECT letter FROM letters")).isEqualTo("a"));
    }

    @Test
    void shouldKillWholeHostAndStartItAgain() {
        // When
        lab.kill("pg3");

        // Then
        assertThat(lab.state("pg3")).isEqualTo(HostState.DOWN);
        assertThat(lab.state("pg2")).isEqualTo(HostState.UP);
        lab.start("pg3");
        assertThat(lab.state("pg3")).isEqualTo(HostState.UP);
        awaitStreams(2);
    }

    @Test
    void shouldHangWhileFrozenAndResumeWhenThawed() {
        // When
        lab.freeze("pg2");

        // Then
        assertThat(lab.state("pg2")).isEqualTo(HostState.FROZEN);
        assertThat(lab.node("pg2").ready()).isFalse();
        lab.thaw("pg2");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(lab.node("pg2").ready()).isTrue());
    }

    @Test
    void shouldStartHostThatWasKilledWhileFrozen() {
        // Given
        lab.freeze("pg2");
        lab.kill("pg2");

        // When
        lab.start("pg2");

        // Then
        assertThat(lab.state("pg2")).isEqualTo(HostState.UP);
        assertThat(lab.node("pg2").ready()).isTrue();
    }

    @Test
    void shouldBeUnreachableUntilThePartitionIsHealed() {
        // When
        lab.cut("pg3");

        // Then: pg3 is unreachable, and the primary loses the replication connection that was open
        // before the cut.
        assertThat(lab.node("pg3").ready()).isFalse();
        awaitStreams(1);
        lab.heal("pg3");
        assertThat(lab.node("pg3").ready()).isTrue();
        awaitStreams(2);
    }

    @Test
    void shouldCutOneWalStreamOnly() {
        // When
        lab.cutWalStream("pg1", "pg2");

        // Then: the standby is still reachable; it detects the dead connection and reconnects.
        assertThat(lab.node("pg2").ready()).isTrue();
        List<Integer> before = new ClusterInspector(lab.nodes()).walStreamPorts("pg1", "pg3");
        awaitStreams(2);
        assertThat(new ClusterInspector(lab.nodes()).walStreamPorts("pg1", "pg3"))
                .isEqualTo(before);
    }

    @Test
    void shouldAddAndRemoveLatencyBetweenAStandbyAndItsPrimary() {
        try (Distance distance = lab.distance()) {
            // Given
            distance.open(Duration.ofMillis(200));

            // When
            distance.lead(List.of("pg2"), lab.node("pg1").address());
            lab.cutWalStream("pg1", "pg2");

            // Then
            awaitAnswersOfPg2("write_lag >= '0.4s'");
        }
        awaitAnswersOfPg2("write_lag < '0.4s'");
    }

    private static void awaitAnswersOfPg2(String when) {
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .until(() -> {
                    lab.node("pg1")
                            .asSuperuser(
                                    """
                                    SELECT pg_logical_emit_message(true, '', '');
                                    DO $$BEGIN ASSERT (SELECT %s FROM pg_stat_replication
                                        WHERE application_name = 'pg2'); END$$;
                                    """
                                            .formatted(when));
                    return true;
                });
    }

    @Test
    void shouldMakeDeadNodeAStandbyAgain() {
        // Given
        lab.kill("pg3");

        // When
        lab.reclone("pg3", "pg1");

        // Then
        assertThat(lab.primary().map(PostgresServer::name)).contains("pg1");
        awaitStreams(2);
    }

    @Test
    void shouldShutDownCleanly() throws Exception {
        // When
        lab.stop("pg2");

        // Then
        assertThat(lab.state("pg2")).isEqualTo(HostState.DOWN);
        assertThat(Files.readString(lab.logs("pg2").getFirst()))
                .contains("database system is shut down");
    }

    @Test
    void shouldRejectLoginsWithoutThePassword() {
        // When
        String url = "jdbc:postgresql://" + lab.node("pg1").address() + ":5432/orders";

        // Then
        assertThatThrownBy(() -> DriverManager.getConnection(url, "app", "guessed").close())
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
    }

    @Test
    void shouldListItsHostsWhenGivenAnUnknownHost() {
        assertThatThrownBy(() -> lab.kill("pg9"))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        e -> {
                            assertThat(e.what()).contains("no host 'pg9'");
                            assertThat(e.advice()).contains("pg1, pg2, pg3, pgbouncer1");
                        });
    }

    private static void awaitStreams(int count) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(new ClusterInspector(lab.nodes()).streamingFrom(lab.node("pg1")))
                                .isEqualTo(count));
    }

    private static String one(String node, String query) throws SQLException {
        try (Connection connection = lab.node(node).connect(Role.APP, "orders");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
