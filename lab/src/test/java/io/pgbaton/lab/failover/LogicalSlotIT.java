package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the consumers of failover slots receive exactly the rows that the primary has, after
 * each kind of change of primary (I18).
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-failover")
class LogicalSlotIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String WAITING_CONSUMERS =
            "select count(*) from pg_stat_activity where wait_event = 'WaitForStandbyConfirmation'";

    @RegisterExtension private static final AdoptedLab CLUSTER = new AdoptedLab();

    private Lab lab;
    private ChangeConsumers consumers;
    private LoadClient load;

    @BeforeAll
    void startConsumers() throws IOException {
        lab = CLUSTER.lab();
        inOrders(
                """
                create table %1$s (id bigint primary key); alter table %1$s owner to app;
                alter role app replication; create publication changes for table %1$s;
                select pg_create_logical_replication_slot('recvlogical', 'test_decoding', failover => true)\
                """
                        .formatted(LoadClient.TABLE));
        consumers = new ChangeConsumers(lab);
        String streaming = "select count(*) from pg_stat_replication where state = 'streaming'";
        Await.until(
                "both consumers to stream",
                TIMEOUT,
                () ->
                        numbers(primary(), Role.CONTROL, streaming)
                                .contains(lab.nodes().size() + 1L));
        load = CLUSTER.load();
    }

    @AfterAll
    void stopConsumers() throws IOException {
        load.stop();
        consumers.close();
    }

    @Test
    @Order(1)
    void shouldSynchronizeTheSlotsOnlyOnRequest() {
        CLUSTER.awaitStatus("NOT SYNCHRONIZED: spec.parameters must set sync_replication_slots");

        // When
        LabAdoption.reapply(
                lab,
                yaml ->
                        yaml
                                + "  parameters: { sync_replication_slots: on, hot_standby_feedback: on }\n");

        // Then
        awaitSynchronized();
    }

    /** Debezium does not confirm the old primary's last WAL, which would block its shutdown. */
    @Test
    @Order(2)
    void shouldContinueAfterASwitchover() {
        // When
        LabAdoption.cli(lab, "switchover");

        // Then
        awaitSynchronized();
        assertConsumersHaveExactlyThePrimarysRows();
    }

    @Test
    @Order(3)
    void shouldNotSendAChangeThatAFailoverLoses() {
        // Given
        PostgresServer old = primary();
        LabAdoption.cli(lab, "hold", "--reason", "test");
        CLUSTER.topology().voters().forEach(voter -> lab.blockReplication(voter, old.name()));
        inOrders(
                "set synchronous_commit = local; insert into " + LoadClient.TABLE + " values (-1)");
        Await.until(
                "both consumers to wait",
                TIMEOUT,
                () -> numbers(old, Role.CONTROL, WAITING_CONSUMERS).contains(2L));

        // When
        lab.kill(old.name());
        LabAdoption.cli(lab, "release");
        awaitReplaced(old);
        lab.healAll();
        lab.restart(old.name());

        // Then
        awaitSynchronized();
        assertConsumersHaveExactlyThePrimarysRows();
        assertThat(rows()).doesNotContain(-1L);
    }

    /**
     * The standbys' slot sync workers wait for the frozen primary, and the consumers stay
     * connected.
     */
    @Test
    @Order(4)
    void shouldContinueAfterAFrozenPrimaryHasRejoined() {
        // When
        PostgresServer old = primary();
        lab.freeze(old.name());
        awaitReplaced(old);
        lab.thaw(old.name());

        // Then
        awaitSynchronized();
        assertConsumersHaveExactlyThePrimarysRows();
    }

    @Test
    @Order(5)
    void shouldWaitForADeadStandbyOnlyUntilTheRuleHasShrunk() {
        // When
        String standby = CLUSTER.topology().voters().iterator().next();
        lab.kill(standby);
        Await.until(
                "the rule to shrink",
                TIMEOUT,
                () -> !CLUSTER.topology().voters().contains(standby));

        // Then
        assertConsumersHaveExactlyThePrimarysRows();
        lab.restart(standby);
        awaitSynchronized();
    }

    /** A slot that no consumer reads stays behind the standbys, which therefore cannot copy it. */
    @Test
    @Order(6)
    void shouldRefuseASwitchoverThatWouldLoseASlot() {
        // Given
        inOrders(
                "select pg_create_logical_replication_slot('unread', 'test_decoding', failover => true)");
        String standby = CLUSTER.topology().voters().iterator().next();
        lab.kill(standby);
        lab.reclone(standby, primary().name());
        Health.await(lab);

        // When
        LabFailure refusal =
                catchThrowableOfType(
                        LabFailure.class,
                        () -> LabAdoption.cli(lab, "switchover", "--to", standby));
        inOrders("select pg_drop_replication_slot('unread')");

        // Then
        assertThat(refusal.advice())
                .contains(standby + " has no usable copy of the failover slot", "unread");
    }

    @Test
    @Order(7)
    void shouldRemoveItsSettingWhenTheParameterIsRemoved() {
        // When
        LabAdoption.reapply(lab, yaml -> yaml);

        // Then
        String length = "select length(current_setting('synchronized_standby_slots'))";
        for (PostgresServer node : lab.nodes()) {
            Await.until(
                    "an empty setting on " + node.name(),
                    TIMEOUT,
                    () -> numbers(node, Role.CONTROL, length).contains(0L));
        }
        assertConsumersHaveExactlyThePrimarysRows();
    }

    @Test
    @Order(8)
    void shouldReleaseTheWalWhileTheTablesAreQuiet() {
        // Given
        load.stop();

        // When
        inOrders("select pg_switch_wal()");
        long written =
                numbers(primary(), Role.CONTROL, "select pg_current_wal_lsn() - '0/0'")
                        .iterator()
                        .next();

        // Then
        String released =
                "select restart_lsn - '0/0' from pg_replication_slots where slot_name = 'debezium'";
        Await.until(
                "Debezium's slot to advance",
                TIMEOUT,
                () -> numbers(primary(), Role.CONTROL, released).iterator().next() > written);
    }

    private void awaitReplaced(PostgresServer old) {
        Await.until("another primary", TIMEOUT, () -> !primary().name().equals(old.name()));
    }

    private void awaitSynchronized() {
        Health.await(lab);
        await().atMost(TIMEOUT)
                .pollInterval(2, TimeUnit.SECONDS)
                .untilAsserted(() ->
                        assertThat(LabAdoption.status(lab))
                                .containsPattern("debezium +synchronized")
                                .containsPattern("recvlogical +synchronized"));
    }

    private void assertConsumersHaveExactlyThePrimarysRows() {
        CLUSTER.awaitWrites(load);
        Set<Long> committed = rows();
        await().atMost(TIMEOUT)
                .pollInterval(1, TimeUnit.SECONDS)
                .untilAsserted(() -> {
                    assertThat(missing(committed, consumers.receivedByRecvlogical()))
                            .as("missed by pg_recvlogical")
                            .isEmpty();
                    assertThat(missing(committed, consumers.receivedByDebezium()))
                            .as("missed by Debezium")
                            .isEmpty();
                });
        // A consumer can receive a row shortly before its commit becomes visible.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    Set<Long> received = new HashSet<>(consumers.receivedByDebezium());
                    received.addAll(consumers.receivedByRecvlogical());
                    assertThat(missing(received, rows())).as("lost by the primary").isEmpty();
                });
    }

    private static List<Long> missing(Set<Long> wanted, Set<Long> present) {
        return wanted.stream().filter(id -> !present.contains(id)).limit(10).toList();
    }

    private Set<Long> rows() {
        return numbers(primary(), Role.APP, "select id from " + LoadClient.TABLE);
    }

    private static Set<Long> numbers(PostgresServer node, Role role, String query) {
        try (Connection connection = node.connect(role, "orders");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            Set<Long> numbers = new HashSet<>();
            while (row.next()) {
                numbers.add(row.getLong(1));
            }
            return numbers;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void inOrders(String statements) {
        primary().asSuperuser("\\c orders\n" + statements + ";\n");
    }

    private PostgresServer primary() {
        return lab.node(CLUSTER.topology().primary());
    }
}
