package io.pgbaton.lab.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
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
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests planned switchovers on real servers under load: completed, rolled back, and interrupted by
 * the decider's death.
 */
class SwitchoverIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @Test
    @Tag("core")
    void shouldSwitchOverWithoutAFailedStatement() {
        // When
        DrillOutcome outcome;
        try (FailoverDrill drill = new FailoverDrill(lab, 4, 100, SwitchoverOrder::submit)) {
            outcome = drill.run(FailoverDrill.Listener.NONE);
        }

        // Then
        assertThat(outcome.good() && outcome.moved()).as("%s", outcome).isTrue();
        assertThat(outcome.load().failedStatements()).as("%s", outcome).isZero();
        assertThat(SwitchoverOrder.awaitEnd(lab).state()).isEqualTo(SwitchoverRequest.State.DONE);
        awaitStandby(outcome.oldPrimary());
    }

    @Test
    void shouldSwitchOverToTheNodeThatTheCommandNames() {
        // Given
        String from = topology().primary();
        String to = other(from);

        // When
        String reported = LabAdoption.cli(lab, "switchover", "--to", to);

        // Then
        assertThat(reported).contains(to + " is primary in epoch");
        assertThat(topology().primary()).isEqualTo(to);
        assertThat(ADOPTED.writable()).containsExactly(to);
        awaitStandby(from);
    }

    @Test
    void shouldShowFailedPreflightChecksAndChangeNothing() {
        // Given
        Topology before = topology();

        // When
        String could = LabAdoption.cli(lab, "switchover", "--dry-run");

        // Then
        assertThat(could).contains("no blockers for a switchover");
        assertFails("is the primary", "switchover", "--dry-run", "--to", before.primary());
        assertThat(topology()).isEqualTo(before);
    }

    @Test
    void shouldRefuseBeforePausingClientsWhileATransactionDoesNotEnd() throws SQLException {
        // Given
        Topology before = topology();
        LabAdoption.reapply(lab, yaml -> yaml + "  drain: { waitTimeout: 2s }\n");
        try (Connection client = pooled();
                LoadClient load = ADOPTED.load()) {
            begin(client);

            // When
            assertFails("a transaction is still running: pid", "switchover");

            // Then
            client.commit();
            ADOPTED.assertWritesGoOn(load, before.primary());
        } finally {
            LabAdoption.reapply(lab, yaml -> yaml);
        }
        assertThat(topology()).isEqualTo(before);
    }

    @Test
    void shouldRollBackWhileALateTransactionInThePoolDoesNotEnd() throws SQLException {
        try (Connection early = pooled();
                Connection late = pooled()) {
            assertRolledBack("did not pause in time", early, late);
        }
    }

    @Test
    @Tag("long-switchover")
    void shouldRollBackWhileALateTransactionOfADirectClientDoesNotEnd() throws SQLException {
        try (Connection early = direct();
                Connection late = direct()) {
            assertRolledBack("a transaction is still running: pid", early, late);
        }
    }

    /**
     * Asserts that a late transaction causes a rollback. The early transaction delays the start of
     * the switchover. The late one begins during that delay, so the switchover first waits for it
     * when the pools pause.
     */
    private static void assertRolledBack(String why, Connection early, Connection late)
            throws SQLException {
        // Given
        String from = topology().primary();
        begin(early);
        try (LoadClient load = ADOPTED.load()) {
            // When
            SwitchoverOrder.submit(lab, from, other(from));
            Await.until(
                    "the early one to be waited for",
                    TIMEOUT,
                    SwitchoverIT::isWaitingForTransactions);
            begin(late);
            early.commit();
            SwitchoverRequest ended = SwitchoverOrder.awaitEnd(lab);

            // Then
            late.commit();
            assertThat(ended.state()).isEqualTo(SwitchoverRequest.State.ROLLED_BACK);
            assertThat(ended.toString()).contains(why);
            ADOPTED.assertWritesGoOn(load, from);
        }
    }

    private static boolean isWaitingForTransactions() {
        return ADOPTED.etcd()
                .get(Key.switchover(LabClusterFile.CLUSTER))
                .map(SwitchoverRequest::drain)
                .isPresent();
    }

    @Test
    @Tag("long-switchover")
    void shouldRollBackWhenTheCandidateDoesNotFollow() {
        // Given
        String from = topology().primary();
        String to = other(from);
        try (LoadClient load = ADOPTED.load()) {
            // When
            lab.freeze(to);
            SwitchoverOrder.submit(lab, from, to);
            SwitchoverRequest ended = SwitchoverOrder.awaitEnd(lab);
            lab.thaw(to);

            // Then
            assertThat(ended.state())
                    .as("%s", ended)
                    .isIn(SwitchoverRequest.State.ROLLED_BACK, SwitchoverRequest.State.REFUSED);
            ADOPTED.assertWritesGoOn(load, from);
        }
    }

    /**
     * Without the login test function, a host name in pg_hba.conf means that the pre-flight checks
     * cannot tell whether replication logins would succeed.
     */
    @Test
    @Tag("long-switchover")
    void shouldRollBackIfNoNodeCanReplicateFromTheCandidate() throws IOException {
        // Given
        String from = topology().primary();
        String to = other(from);
        Path access = lab.run().of(to).resolve("data").resolve("pg_hba.conf");
        String before = Files.readString(access);
        lab.node(from)
                .asSuperuser("ALTER FUNCTION pgbaton.test_replication_login RENAME TO hidden");
        Files.writeString(
                access,
                """
                host all,replication %1$s .db.example.com scram-sha-256
                host all,replication %1$s all reject
                """
                                .formatted(Role.REPLICATION.user())
                        + before);
        lab.node(to).asSuperuser("SELECT pg_reload_conf()");
        // The candidate is promoted before the rollback, so it must be recloned.
        LabAdoption.reapply(lab, yaml -> yaml + "  rejoin: { reclone: automatic }\n");
        try (LoadClient load = ADOPTED.load()) {
            Await.until(
                    "the dry run to say what it does not know",
                    TIMEOUT,
                    () ->
                            LabAdoption.cli(lab, "switchover", "--dry-run", "--to", to)
                                    .contains("no known blockers for a switchover"));

            // When
            SwitchoverOrder.submit(lab, from, to);
            SwitchoverRequest ended = SwitchoverOrder.awaitEnd(lab);

            // Then
            assertThat(ended.state())
                    .as("%s", ended)
                    .isEqualTo(SwitchoverRequest.State.ROLLED_BACK);
            assertThat(ended.reason()).contains("no standby can replicate from " + to);
            ADOPTED.assertWritesGoOn(load, from);
        } finally {
            // The candidate keeps its pg_hba.conf even when it is recloned, so restore the file.
            Await.until(to + " to be a standby again", TIMEOUT, () -> isStandby(to));
            Files.writeString(access, before);
            lab.node(to).asSuperuser("SELECT pg_reload_conf()");
            Health.await(lab);
            lab.node(topology().primary())
                    .asSuperuser("ALTER FUNCTION pgbaton.hidden RENAME TO test_replication_login");
            LabAdoption.reapply(lab, yaml -> yaml);
        }
    }

    /** Returns whether a node is in recovery. Returns false while it is down or has no data. */
    private static boolean isStandby(String node) {
        try (Connection connection = lab.node(node).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            return false;
        }
    }

    @Test
    void shouldNotLeaveAFencedPrimaryWhenItsDeciderDies() {
        // Given
        String decider = ADOPTED.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();
        try (LoadClient load = ADOPTED.load()) {
            // When
            Await.until("a switchover to be caught halfway", TIMEOUT, SwitchoverIT::caught);
            lab.kill(decider);
            SwitchoverRequest ended = SwitchoverOrder.awaitEnd(lab);

            // Then
            assertThat(ended.state().over()).isTrue();
            ADOPTED.assertWritesGoOn(load, topology().primary());
        }
        lab.start(decider);
    }

    /** Waits until the old primary has been restarted and rewound, and is a voter again. */
    private static void awaitStandby(String node) {
        Await.until(
                node + " to be a voter again",
                TIMEOUT,
                () -> topology().pending() == null && topology().rule().voters().contains(node));
        assertThat(isTrue(node, "SELECT pg_is_in_recovery()")).isTrue();
    }

    private static boolean isTrue(String node, String query) {
        try (Connection connection = lab.node(node).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static Connection pooled() throws SQLException {
        return lab.pgbouncer().connect(new Properties());
    }

    private static Connection direct() throws SQLException {
        return lab.node(topology().primary()).connect(Role.APP, "orders");
    }

    private static void assertFails(String why, String... command) {
        assertThatThrownBy(() -> LabAdoption.cli(lab, command))
                .isInstanceOfSatisfying(
                        LabFailure.class, failure -> assertThat(failure.advice()).contains(why));
    }

    /**
     * Requests a switchover, and returns whether it was observed after it had begun to change
     * nodes. Returns false if it finished first.
     */
    private static boolean caught() {
        SwitchoverOrder.submit(lab, topology().primary());
        AtomicBoolean caught = new AtomicBoolean();
        Await.until(
                "nodes to be touched",
                TIMEOUT,
                Duration.ofMillis(1),
                () -> {
                    caught.set(touched());
                    return caught.get() || SwitchoverOrder.ended(ADOPTED.etcd());
                });
        return caught.get();
    }

    private static boolean touched() {
        return ADOPTED.etcd()
                .get(Key.recovery(LabClusterFile.CLUSTER))
                .filter(journal -> journal.kind() == Journal.Kind.SWITCHOVER)
                .map(Journal::phase)
                .filter(phase -> phase != RecoveryPhase.PREPARING && !phase.terminal())
                .isPresent();
    }

    private static void begin(Connection client) throws SQLException {
        client.setAutoCommit(false);
        try (Statement statement = client.createStatement()) {
            statement.execute("SELECT pg_current_xact_id()");
        }
    }

    private static String other(String node) {
        return lab.nodes().stream()
                .map(PostgresServer::name)
                .filter(name -> !name.equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static Topology topology() {
        return ADOPTED.topology();
    }
}
