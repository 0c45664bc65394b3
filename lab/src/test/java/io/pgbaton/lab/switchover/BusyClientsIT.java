package io.pgbaton.lab.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests switchovers while clients hold long-running transactions or connections. */
class BusyClientsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    /**
     * PgBouncer handles a replication connection in session mode, even if its pool is in
     * transaction mode.
     */
    @Test
    void shouldNotWaitForAReplicationConnectionThroughThePool() throws SQLException {
        // Given
        String from = ADOPTED.topology().primary();
        Properties replication = new Properties();
        replication.setProperty("user", Role.CONTROL.user());
        replication.setProperty("password", new Secrets(lab().run()).password(Role.CONTROL));
        replication.setProperty("replication", "database");
        replication.setProperty("assumeMinServerVersion", "10");
        replication.setProperty("preferQueryMode", "simple");
        try (Connection walsender = lab().pgbouncer().connect(replication)) {
            execute(walsender, "IDENTIFY_SYSTEM");

            // When
            LabAdoption.cli(lab(), "switchover");
        }

        // Then
        assertThat(ADOPTED.topology().primary()).isNotEqualTo(from);
    }

    @Test
    void shouldTerminateOnlyTheSessionsThatBlock() throws SQLException {
        // Given
        String from = ADOPTED.topology().primary();
        try (Connection blocker = pooled();
                LoadClient load = ADOPTED.load()) {
            long since = System.nanoTime();
            begin(blocker);

            // When
            LabAdoption.cli(lab(), "switchover", "--terminate");

            // Then
            assertThatThrownBy(blocker::commit).isInstanceOf(SQLException.class);
            assertMovedWithoutFailures(from, load, since);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"switchover", "switchover --drain-timeout 20s", "restart --node PRIMARY"})
    @Tag("long-switchover")
    void shouldWaitForOverlappingTransactionsWithoutFailingAny(String command) {
        // Given
        String from = ADOPTED.topology().primary();
        AtomicBoolean stop = new AtomicBoolean();
        try (LoadClient load = ADOPTED.load();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            long since = System.nanoTime();
            List<CompletableFuture<Void>> clients =
                    Stream.of(4, 5, 7)
                            .map(seconds ->
                                    CompletableFuture.runAsync(
                                            () -> sleepUntil(stop, seconds), threads))
                            .toList();

            // When
            try {
                Await.until("three transactions", TIMEOUT, () -> sleeping(from) == 3);
                LabAdoption.cli(lab(), command.replace("PRIMARY", from).split(" ", -1));
            } finally {
                stop.set(true);
            }

            // Then
            assertThat(clients).allSatisfy(client -> assertThat(client).succeedsWithin(TIMEOUT));
            assertMovedWithoutFailures(from, load, since);
        }
    }

    @Test
    @Tag("long-switchover")
    void shouldTerminateASuperusersAndALateTransaction() throws SQLException {
        // Given
        String from = ADOPTED.topology().primary();
        CompletableFuture<Void> superuser =
                CompletableFuture.runAsync(
                        () -> lab().node(from).asSuperuser("SELECT pg_sleep(600)"));
        Await.until("the superuser's transaction", TIMEOUT, () -> sleeping(from) == 1);
        try (Connection late = pooled()) {
            ask(new SwitchoverRequest.Drain(4000, true));
            Await.until("the request to wait", TIMEOUT, () -> request().wasStarted());
            begin(late);

            // When
            SwitchoverRequest ended = SwitchoverOrder.awaitEnd(lab());

            // Then
            assertThat(ended.state()).as("%s", ended).isEqualTo(SwitchoverRequest.State.DONE);
            assertThatThrownBy(late::commit).isInstanceOf(SQLException.class);
            assertThat(superuser).failsWithin(TIMEOUT);
        }
    }

    @Test
    @Tag("long-switchover")
    void shouldKeepWaitingUnderANewDeciderUntilItIsCancelled() throws SQLException {
        // Given
        Topology before = ADOPTED.topology();
        String decider = decider();
        try (Connection blocker = pooled();
                LoadClient load = ADOPTED.load()) {
            begin(blocker);
            ask(new SwitchoverRequest.Drain(600_000, true));
            Await.until("the request to wait", TIMEOUT, () -> request().wasStarted());

            // When
            lab().kill(decider);
            Await.until(
                    "another decider", TIMEOUT, () -> !List.of(decider, "").contains(decider()));
            ADOPTED.awaitWrites(load);
            LabAdoption.cli(lab(), "switchover", "--cancel");

            // Then
            blocker.commit();
            assertThat(request().state()).isEqualTo(SwitchoverRequest.State.CANCELLED);
            assertThat(ADOPTED.topology()).isEqualTo(before);
        } finally {
            lab().start(decider);
        }
    }

    private static void assertMovedWithoutFailures(String from, LoadClient load, long since) {
        String to = ADOPTED.topology().primary();
        assertThat(to).isNotEqualTo(from);
        ADOPTED.assertWritesGoOn(load, to);
        assertThat(load.report(since).failedStatements()).isZero();
    }

    private static void sleepUntil(AtomicBoolean stop, int seconds) {
        try (Connection client = pooled()) {
            while (!stop.get()) {
                execute(client, "SELECT pg_sleep(" + seconds + ")");
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int sleeping(String node) {
        try (Connection connection = lab().node(node).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")) {
            row.next();
            return row.getInt(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static void ask(SwitchoverRequest.Drain drain) {
        String id = UUID.randomUUID().toString();
        ADOPTED.etcd()
                .put(
                        Key.switchover(LabClusterFile.CLUSTER),
                        SwitchoverRequest.request(id, "a test", null, null, false, Instant.now())
                                .withDrainOptions(drain));
    }

    private static SwitchoverRequest request() {
        return ADOPTED.etcd().get(Key.switchover(LabClusterFile.CLUSTER)).orElseThrow();
    }

    private static String decider() {
        return ADOPTED.etcd().get(Key.decider(LabClusterFile.CLUSTER)).map(Member::id).orElse("");
    }

    private static void begin(Connection client) throws SQLException {
        client.setAutoCommit(false);
        execute(client, "SELECT pg_current_xact_id()");
    }

    private static void execute(Connection client, String sql) throws SQLException {
        try (Statement statement = client.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection pooled() throws SQLException {
        return lab().pgbouncer().connect(new Properties());
    }

    private static Lab lab() {
        return ADOPTED.lab();
    }
}
