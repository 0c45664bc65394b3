package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests failovers and switchovers while the standby pg4 has delayed or paused WAL replay. */
@Tag("long-rejoin")
class HeldStandbyIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String HELD = "pg4";

    private static Lab lab;
    private static EtcdJsonClient etcd;

    @BeforeAll
    static void start() {
        lab = Lab.builder().everything().nodes(4).alertsSoon().start();
        etcd = new EtcdJsonClient(lab);
        LabAdoption.adopt(lab, "0s");
    }

    @AfterAll
    static void stop() {
        lab.close();
    }

    @BeforeEach
    void aStandbyThatIsNeverPromoted() {
        LabAdoption.reapply(
                lab,
                yaml ->
                        yaml.replace("synchronousStandbys: 2", "synchronousStandbys: 1")
                                .replace("eu-east, priority: 100", "eu-east, promotable: false"));
        awaitVoters(2);
        awaitStreaming();
    }

    @AfterEach
    void replayAgain() {
        set(HELD, "recovery_min_apply_delay", "0");
        lab.node(HELD).asSuperuser("SELECT pg_wal_replay_resume()");
    }

    @Test
    void T15_shouldKeepItsDataAndDelayThroughSeveralSwitchovers() {
        // Given
        lab.nodes().forEach(node -> set(node.name(), "wal_keep_size", "3MB"));
        removeOldWal();
        delayAndDrop("in_a_row");
        Optional<Long> pid = lab.pid(HELD);
        for (String voter : topology().rule().voters()) {
            awaitTrue(
                    voter,
                    "exists (SELECT FROM pg_replication_slots WHERE slot_name = 'pgbaton_delayed_pg4')");
        }

        // When
        for (int round = 0; round < 3; round++) {
            LabAdoption.cli(lab, "switchover");
            awaitRepointed();
            awaitVoters(2);
            removeOldWal();
        }

        // Then
        assertThat(lab.pid(HELD)).isEqualTo(pid);
        // The old primary may still have an alert from the time of its rewind.
        assertThat(LabAdoption.cli(lab, "status"))
                .contains("replaying with delay")
                .doesNotContainPattern("standby-missing.*" + HELD)
                .doesNotContain("restart-needed");
        assertKeptAndCatchesUp("in_a_row");
        lab.nodes().forEach(node -> set(node.name(), "wal_keep_size", "256MB"));
        awaitTrue(
                topology().primary(),
                "NOT exists (SELECT FROM pg_replication_slots WHERE slot_name ~ 'delayed')");
    }

    @Test
    void shouldSetAsideWalThatItReceivedPastTheFork() throws IOException {
        // Given: only pg4 receives the primary's last commits
        Topology before = topology();
        PostgresServer primary = lab.node(before.primary());
        OrdersTable unacknowledged = new OrdersTable("past_fork_rows");
        unacknowledged.createOn(primary);
        delayAndDrop("past_fork");
        before.rule().voters().forEach(voter -> lab.blockReplication(voter, primary.name()));
        unacknowledged.insertUnacknowledged(primary, 3);
        Await.until("the writes to wait", TIMEOUT, () -> unacknowledged.waitingOn(primary) >= 3);
        awaitReceived();

        // When
        lab.cut(primary.name());
        lab.kill(primary.name());
        Await.until("a failover", TIMEOUT, () -> !topology().primary().equals(primary.name()));
        lab.healAll();
        awaitRepointed();

        // Then
        try (Stream<Path> files = Files.list(data().resolve("pg_wal"))) {
            assertThat(files).anyMatch(file -> file.toString().endsWith(".past-fork"));
        }
        assertKeptAndCatchesUp("past_fork");
        assertThat(unacknowledged.rowsOn(lab.node(HELD))).isZero();
        lab.restart(primary.name());
    }

    @Test
    void shouldFollowAfterItWasDownDuringASwitchover() {
        // Given
        delayAndDrop("was_down");
        lab.stop(HELD);

        // When
        LabAdoption.cli(lab, "switchover");
        lab.restart(HELD);
        awaitRepointed();

        // Then
        assertKeptAndCatchesUp("was_down");
    }

    @Test
    void shouldFollowAfterARollingRestartAndASwitchover() {
        // Given
        delayAndDrop("restarted");

        // When
        LabAdoption.cli(lab, "restart", "--node", HELD);
        LabAdoption.cli(lab, "switchover");
        awaitTrue(
                HELD,
                "current_setting('pgbaton.wal_checked', true) = '"
                        + (topology().timeline() - 1)
                        + "'");
        awaitRepointed();

        // Then
        assertKeptAndCatchesUp("restarted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveAnOperatorsPauseAlone(boolean voter) {
        // Given
        if (voter) {
            LabAdoption.reapply(lab, yaml -> yaml);
            awaitVoters(3);
        }
        String table = "paused_" + voter;
        create(table);
        lab.node(HELD).asSuperuser("SELECT pg_wal_replay_pause()");
        awaitTrue(HELD, "pg_get_wal_replay_pause_state() = 'paused'");
        lab.node(topology().primary()).asSuperuser("DROP TABLE " + table);
        String to = topology().rule().voters().first();

        // When
        LabAdoption.cli(lab, "switchover", "--to", to);
        awaitRepointed();

        // Then
        assertThat(isTrue(HELD, "pg_is_wal_replay_paused() AND " + exists(table))).isTrue();
        lab.node(HELD).asSuperuser("SELECT pg_wal_replay_resume()");
        awaitStreaming();
        awaitTrue(HELD, "NOT " + exists(table));
    }

    /**
     * The standby replays past each timeline fork, and each delayed marker, without intervention.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCatchUpByItselfAfterAShortDelay(boolean promotable) {
        // Given
        if (promotable) {
            LabAdoption.reapply(
                    lab, yaml -> yaml.replace("synchronousStandbys: 2", "synchronousStandbys: 1"));
        }
        set(HELD, "recovery_min_apply_delay", "12s");
        awaitDelay();
        try (LoadClient load =
                LoadClient.start(() -> lab.pgbouncer().connect(new Properties()), 4, 100)) {
            // When
            Await.until("writes", TIMEOUT, () -> load.acknowledgedCount() > 200);
            awaitVoters(2);
            LabAdoption.cli(lab, "switchover");
            awaitVoters(2);
            String primary = topology().primary();
            lab.kill(primary);
            Await.until("a failover", TIMEOUT, () -> !topology().primary().equals(primary));
            lab.restart(primary);

            // Then
            awaitStreaming();
            awaitDelay();
        }
    }

    @Test
    void shouldFollowThePrimaryAgainAfterARollback() {
        // Given
        delayAndDrop("rolled_back");
        String primary = topology().primary();
        lab.signal("configurator-1", "STOP");
        lab.signal("configurator-2", "STOP");

        // When
        try {
            SwitchoverOrder.submit(lab, primary);
            assertThat(SwitchoverOrder.awaitEnd(lab).state())
                    .isEqualTo(SwitchoverRequest.State.ROLLED_BACK);
        } finally {
            lab.signal("configurator-1", "CONT");
            lab.signal("configurator-2", "CONT");
        }

        // Then
        awaitRepointed();
        awaitReceived();
        assertKeptAndCatchesUp("rolled_back");
    }

    @Test
    void shouldCloneANodeWithAnEmptyDirectory() throws IOException {
        // Given
        lab.stop(HELD);
        String settings = Files.readString(data().resolve("postgresql.conf"));
        Commands.run("rm", "-rf", data().toString());
        Commands.run("install", "-d", "-o", "postgres", "-g", "postgres", data().toString());
        Commands.run("install", "-d", "-m", "700", data().resolve("lost+found").toString());

        // When
        LabAdoption.cli(
                lab,
                "node",
                "prepare",
                "--node",
                HELD,
                "--data",
                data().toString(),
                "--bin",
                lab.programs().folder());

        // Then
        Files.writeString(data().resolve("postgresql.conf"), settings);
        lab.start(HELD);
        awaitStreaming();
    }

    /**
     * Delays replay on pg4 by an hour, then drops a table on the primary, so that only pg4 still
     * has it.
     */
    private static void delayAndDrop(String table) {
        create(table);
        set(HELD, "recovery_min_apply_delay", "1h");
        awaitDelay();
        lab.node(topology().primary()).asSuperuser("DROP TABLE " + table);
        awaitReceived();
    }

    private static void create(String table) {
        lab.node(topology().primary()).asSuperuser("CREATE TABLE " + table + " ()");
        awaitTrue(HELD, exists(table));
    }

    private static void assertKeptAndCatchesUp(String table) {
        assertThat(
                        isTrue(
                                HELD,
                                exists(table)
                                        + " AND current_setting('recovery_min_apply_delay') = '1h' AND NOT pg_is_wal_replay_paused()"))
                .isTrue();
        assertThat(etcd.below(Key.epochsPrefix(LabClusterFile.CLUSTER), EpochRecord.class))
                .noneMatch(epoch -> epoch.toReclone().contains(HELD));
        set(HELD, "recovery_min_apply_delay", "0");
        awaitStreaming();
        awaitTrue(HELD, "NOT " + exists(table));
    }

    /** Makes every promotable node remove the WAL that no replication slot retains. */
    private static void removeOldWal() {
        PostgresServer primary = lab.node(topology().primary());
        primary.asSuperuser("SELECT pg_switch_wal();\nCHECKPOINT;\n".repeat(6));
        String flushed = value(primary.name(), "pg_current_wal_flush_lsn()");
        for (String voter : topology().rule().voters()) {
            awaitTrue(voter, "pg_last_wal_replay_lsn() >= '" + flushed + "'");
            lab.node(voter).asSuperuser("CHECKPOINT");
        }
    }

    private static void awaitDelay() {
        awaitTrue(
                HELD,
                "exists (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay')");
    }

    private static void awaitReceived() {
        String flushed = value(topology().primary(), "pg_current_wal_flush_lsn()");
        awaitTrue(HELD, "pg_last_wal_receive_lsn() >= '" + flushed + "'");
    }

    private static void awaitRepointed() {
        awaitTrue(
                HELD,
                "current_setting('primary_slot_name') = '%s' AND strpos(current_setting('primary_conninfo'), '%s') > 0"
                        .formatted(
                                SlotNames.of(topology().epoch(), HELD),
                                lab.node(topology().primary()).address()));
    }

    private static void awaitStreaming() {
        awaitTrue(
                HELD,
                "exists (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming' AND slot_name = '%s' AND received_tli = %s)"
                        .formatted(SlotNames.of(topology().epoch(), HELD), topology().timeline()));
    }

    private static void awaitVoters(int count) {
        Await.until(
                count + " voters",
                TIMEOUT,
                () -> topology().pending() == null && topology().rule().voters().size() == count);
    }

    private static void set(String node, String setting, String value) {
        lab.node(node)
                .asSuperuser(
                        "ALTER SYSTEM SET %s = '%s';\nSELECT pg_reload_conf();"
                                .formatted(setting, value));
    }

    private static String exists(String table) {
        return "exists (SELECT FROM pg_class WHERE relname = '" + table + "')";
    }

    private static void awaitTrue(String node, String condition) {
        Await.until(condition + " on " + node, TIMEOUT, () -> isTrue(node, condition));
    }

    private static boolean isTrue(String node, String condition) {
        return "t".equals(value(node, condition));
    }

    /**
     * Returns the value of an SQL expression, or the error message if the query fails, as it does
     * while the node restarts.
     */
    private static String value(String node, String expression) {
        try (Connection connection = lab.node(node).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT " + expression)) {
            row.next();
            return String.valueOf(row.getString(1));
        } catch (SQLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static Path data() {
        return lab.run().of(HELD).resolve("data");
    }

    private static Topology topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }
}
