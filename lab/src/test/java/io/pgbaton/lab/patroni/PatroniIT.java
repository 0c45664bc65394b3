package io.pgbaton.lab.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.check.CheckResult;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.lab.verdict.PgbatonReports;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests a cluster managed by Patroni, with clients that write through PgBouncer and pgpool-II. */
@SuppressWarnings("NullAway.Init")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-patroni")
class PatroniIT {

    private static final int CLIENTS = 4;
    private static final Duration CALM = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(180);

    private static Lab lab;

    @BeforeAll
    static void start() {
        lab =
                Lab.builder()
                        .withoutPools(3)
                        .pgbouncer(true)
                        .configurators(1)
                        .with(Extra.PATRONI)
                        .with(Extra.PGPOOL)
                        .with(Extra.PGBOUNCER_VIA_PGPOOL)
                        .start();
        LabAdoption.adopt(lab, "0s");
        lab.settle(CALM);
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    /** Waits until every standby streams and replication is synchronous. */
    @BeforeEach
    void awaitWhole() {
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        Await.until(
                "a whole cluster",
                TIMEOUT,
                () ->
                        lab.primary()
                                        .filter(primary -> inspector.streamingFrom(primary) == 2)
                                        .isPresent()
                                && new EtcdJsonClient(lab)
                                        .get(Key.topology(LabClusterFile.CLUSTER))
                                        .filter(topology -> topology.rule().synchronous())
                                        .isPresent());
    }

    /**
     * Patroni writes its keys continuously, so it is suspended while the test checks for writes by
     * pgbaton.
     */
    @Test
    @Order(1)
    void shouldOnlyReadPatronisKeys() {
        // Given
        PatroniKeyspace before;
        PatroniKeyspace after;
        lab.nodes().forEach(node -> lab.signal(node.name(), "STOP"));
        try {
            before = PatroniKeyspace.of(lab);

            // When
            new EtcdJsonClient(lab)
                    .put(
                            Key.switchover(LabClusterFile.CLUSTER),
                            SwitchoverRequest.request(
                                    "checked", "a test", null, null, true, Instant.now()));
            SwitchoverOrder.awaitEnd(lab);
            after = PatroniKeyspace.of(lab);
        } finally {
            lab.nodes().forEach(node -> lab.signal(node.name(), "CONT"));
        }

        // Then
        assertThat(before.keys()).isNotEmpty();
        assertThat(before.writtenByOthers(after)).isEmpty();
    }

    @Test
    @Order(1)
    void shouldBaseTheCheckOnWhatPatroniReports() {
        // Given
        String hosts = "host=" + lab.nodes().getLast().address() + " user=" + Role.MONITOR.user();
        String password = lab.nodes().getFirst().secrets().password(Role.MONITOR);

        // When
        CheckResult asked = CheckResult.by(lab.command(), password, hosts);
        CheckResult unasked =
                CheckResult.by(
                        lab.command(),
                        password,
                        hosts,
                        "--patroni",
                        lab.nodes().getFirst().address() + ":1");

        // Then
        assertThat(asked.outputAsLine())
                .containsPattern(
                        "^If pg\\d died now, pg\\d could take over. Patroni would promote a standby automatically after about 20 s, .* survives the failure. No confirmed commit would be lost\\.")
                .contains("Patroni promotes synchronous standbys only");
        assertThat(unasked.outputAsLine()).contains("would fail over automatically is unknown");
    }

    @Test
    @Order(1)
    void shouldReportASubscriptionThatCanLoseRows() {
        // Given
        PostgresServer primary = lab.primary().orElseThrow();

        // When
        primary.asSuperuser(
                "create subscription feed connection '' publication feed with (connect = false, slot_name = none)");

        // Then
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() ->
                        assertThat(LabAdoption.status(lab))
                                .contains("alter subscription feed set (synchronous_commit = on)"));
        primary.asSuperuser("drop subscription feed");
    }

    @Test
    @Order(2)
    void shouldNameABlockingSessionAndTerminateItOnlyOnRequest() throws SQLException {
        // Given
        String from = lab.primary().orElseThrow().name();
        try (Connection blocker = lab.pgbouncer().connect(new Properties());
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("CREATE TEMPORARY TABLE blocker ()");

            // When, Then
            assertThatThrownBy(() -> LabAdoption.cli(lab, "switchover"))
                    .isInstanceOfSatisfying(
                            LabFailure.class,
                            failure ->
                                    assertThat(failure.advice())
                                            .contains("running: pid", "--terminate"));
            assertThat(LabAdoption.cli(lab, "switchover", "--drain-timeout", "3s", "--terminate"))
                    .contains("is primary in epoch");
            assertThat(lab.primary().orElseThrow().name()).isNotEqualTo(from);
            assertThatThrownBy(blocker::commit).isInstanceOf(SQLException.class);
        }
    }

    @Test
    @Order(2)
    void shouldFailNoStatementInASwitchover() {
        // When
        DrillOutcome moved = drill(SwitchoverOrder::carryOut);

        // Then
        assertThat(moved.good() && moved.moved()).as("%s", moved).isTrue();
        assertThat(moved.load().failedStatements()).as("%s", moved).isZero();
    }

    @Test
    @Order(2)
    void shouldSwitchOverOnceAMonitorReachesTheLeaderAgain() {
        // Given
        String from = lab.primary().orElseThrow().name();
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        CompletableFuture<String> switchover;
        try (PgbatonReports reports = new PgbatonReports(lab)) {
            lab.cutBetween("monitor-a", from);
            reports.awaitVerdict("unreachable-from", from);
            var earlier = etcd.get(Key.switchover(LabClusterFile.CLUSTER));
            switchover =
                    CompletableFuture.supplyAsync(
                            () -> LabAdoption.cli(lab, "switchover"), Thread::startVirtualThread);
            Await.until(
                    "the request",
                    TIMEOUT,
                    () -> !etcd.get(Key.switchover(LabClusterFile.CLUSTER)).equals(earlier));
        } finally {
            // When
            lab.healBetween("monitor-a", from);
        }

        // Then
        assertThat(switchover).succeedsWithin(TIMEOUT).asString().contains("is primary in epoch");
    }

    @Test
    @Order(2)
    void shouldMeasureASwitchoverThroughBothPools() {
        // Given
        Map<String, String> endpoint =
                Map.of(
                        "PGBATON_THROUGH",
                        "host=" + lab.pgbouncer().address() + " port=6432 dbname=orders user=app",
                        "PGPASSWORD",
                        lab.pgbouncer().secrets().password(Role.APP));

        // When
        String reported = LabAdoption.cli(lab, endpoint, "switchover", "--measure");

        // Then
        assertThat(reported).contains("is primary in epoch", "by the new primary");
    }

    @Test
    @Order(3)
    void shouldResumeWritesWhenThePrimaryDies() throws SQLException {
        // When
        DrillOutcome killed = drill(Lab::kill);

        // Then
        assertThat(killed.good() && killed.moved()).as("%s", killed).isTrue();
        assertThat(LabAdoption.cli(lab, "status"))
                .doesNotContain("pool-paused", "pool-not-following");
        for (PostgresServer node : lab.nodes()) {
            if (!node.name().equals(killed.oldPrimary())) {
                assertThat(settingsOfOurs(node)).as(node.name()).isZero();
            }
        }
    }

    private static DrillOutcome drill(FailoverDrill.Trigger trigger) {
        try (FailoverDrill drill = new FailoverDrill(lab, CLIENTS, 100, trigger)) {
            return drill.run(FailoverDrill.Listener.NONE);
        }
    }

    /**
     * Counts the settings in postgresql.auto.conf, where pgbaton writes them for a streaming
     * cluster, and any whose name starts with pgbaton.
     */
    private static int settingsOfOurs(PostgresServer node) throws SQLException {
        try (Connection connection = node.connect(Role.MONITOR, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "select count(*) from pg_file_settings"
                                        + " where sourcefile like '%postgresql.auto.conf'"
                                        + " or name like 'pgbaton%'")) {
            row.next();
            return row.getInt(1);
        }
    }
}
