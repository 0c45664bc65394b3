package io.pgbaton.monitor.adapter.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgBouncerObserverTest {

    /**
     * Returns a {@code SHOW DATABASES} result with one managed database and several user-defined
     * entries.
     */
    private static Rows databases(int most, int paused) {
        return rows(
                "name host port paused disabled max_connections current_connections",
                "orders 10.0.0.1 5432 %d 1 %d 20".formatted(paused, most),
                "logins DB1.example 5432 0 0 0 0",
                "reports 10.0.0.9 5432 0 0 0 0",
                "both 10.0.0.9,10.0.0.1 5432 0 0 0 0",
                "here /var/run/postgresql 5432 0 0 0 0",
                "auth /var/run/postgresql 5432 0 0 0 0",
                "pgbouncer - 6432 0 0 0 0");
    }

    @Test
    void shouldReportUnmanagedEntriesThatPointToANode() {
        // Given
        PgBouncerObserver observer = observer("10.0.0.21");

        // When
        PoolObserved seen = observer.check("c", "a");

        // Then
        assertThat(seen.targets()).containsOnlyKeys("orders");
        assertThat(seen.remarks())
                .containsExactly(
                        "orders is disabled",
                        "database entry logins points to DB1.example:5432 and is not updated after a failover",
                        "database entry both points to 10.0.0.9,10.0.0.1:5432 and is not updated after a failover");
    }

    /**
     * An entry that uses a Unix socket on a node's own host is not updated after a failover either.
     * That is intended for {@code auth_dbname}.
     */
    @Test
    void shouldReportEntriesThatPointToTheNodeOnPgBouncersOwnHost() {
        // When
        PoolObserved seen = observer("10.0.0.1").check("c", "a");

        // Then
        assertThat(seen.remarks())
                .contains(
                        "database entry here points to /var/run/postgresql:5432 and is not updated after a failover")
                .noneMatch(remark -> remark.contains("entry auth"));
    }

    /**
     * Each connection may reach a different process, so the other processes would keep routing to
     * the old primary.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"0 | * | false", "2 | * | true", "2 | 10.0.0.21,10.0.0.32 | false"})
    void shouldReportOtherProcessesAtTheSameAddress(int peer, String addresses, boolean reported) {
        // When
        PoolObserved seen = observer("10.0.0.21", new Console(peer, addresses)).check("c", "a");

        // Then
        assertThat(String.valueOf(seen.remarks()).contains("other PgBouncer processes"))
                .isEqualTo(reported);
    }

    /**
     * The console does not show that a server rejects all logins; only waiting clients reveal it.
     */
    @ParameterizedTest
    @CsvSource({"1, 0, 7, true", "1, 1, 7, false", "1, 0, 1, false", "0, 0, 0, false"})
    void shouldReportWaitingClientsWhileThereIsNoServerConnection(
            int waiting, int servers, int seconds, boolean reported) {
        // Given
        Console console = new Console(0, "*");
        console.pool = "orders app %d %d %d".formatted(waiting, servers, seconds);

        // When
        PoolObserved.Logins logins = observer("10.0.0.21", console).check("c", "a").logins();

        // Then
        assertThat(logins != null).isEqualTo(reported);
        if (logins != null) {
            assertThat(logins.ageMillis()).isEqualTo(7000);
            assertThat(logins.detail())
                    .startsWith("clients of role app are waiting for database orders");
        }
    }

    /**
     * At PgBouncer's connection limit, clients share the existing connections, so waiting for
     * another one is no sign of a failure.
     */
    @ParameterizedTest
    @CsvSource({"20, true", "21, false", "0, false"})
    void shouldNotTreatPgBouncersConnectionLimitAsAFailure(int most, boolean full) {
        // Given
        Console console = new Console(0, "*");
        console.most = most;

        // When
        PoolObserved.Logins logins = observer("10.0.0.21", console).check("c", "a").logins();

        // Then
        assertThat(logins != null && logins.outcome() == ProbeOutcome.ANSWERED).isEqualTo(full);
    }

    @Test
    void shouldReportHowLongClientsMayQueue() {
        assertThat(observer("10.0.0.21").check("c", "a").queryWaitMillis()).isEqualTo(7500);
    }

    @Test
    void shouldNoticeThatTheConsoleRefusesNewLogins() {
        // Given
        AtomicBoolean changed = new AtomicBoolean();
        NodeDialer dialer =
                (address, login, timeout) -> {
                    if (changed.get()) {
                        throw new NodeException(
                                NodeException.Kind.REJECTED, "08P01", "SASL authentication failed");
                    }
                    return new Console(0, "*");
                };
        PgBouncerObserver observer = observer("10.0.0.21", dialer);
        assertThat(observer.check("c", "a").reachable()).isTrue();

        // When
        changed.set(true);
        List<PoolObserved> polls =
                Stream.generate(() -> observer.check("c", "a")).limit(16).toList();

        // Then
        assertThat(polls.getFirst().reachable()).isTrue();
        assertThat(polls.getLast().detail()).isEqualTo("SASL authentication failed");
    }

    @Test
    void shouldReadOnlyTheDatabasesInMostChecksOfAnIdlePool() {
        // Given
        Console console = new Console(0, "*");
        PgBouncerObserver observer = observer("10.0.0.21", console);
        PoolObserved full = observer.check("c", "a");
        console.asked.clear();

        // When
        List<PoolObserved> brief =
                Stream.generate(() -> observer.checkBriefly("c", "a")).limit(3).toList();

        // Then
        assertThat(brief).containsOnly(full);
        assertThat(console.asked)
                .containsExactly(
                        "SHOW DATABASES",
                        "SHOW DATABASES",
                        "SHOW DATABASES",
                        "SHOW STATE",
                        "SHOW SERVERS",
                        "SHOW POOLS");
    }

    @Test
    void shouldSeeAPauseInABriefCheck() {
        // Given
        Console console = new Console(0, "*");
        PgBouncerObserver observer = observer("10.0.0.21", console);
        observer.check("c", "a");

        // When
        console.paused = 1;

        // Then
        assertThat(observer.checkBriefly("c", "a").paused()).containsExactly("orders");
    }

    @Test
    void shouldKeepSamplingAPoolThatHasNeverHadAServerConnection() {
        // Given
        Console console = new Console(0, "*");
        console.pool = "orders app 0 0 0";
        PgBouncerObserver observer = observer("10.0.0.21", console);
        observer.check("c", "a");
        console.asked.clear();

        // When
        observer.checkBriefly("c", "a");

        // Then
        assertThat(console.asked).contains("SHOW POOLS");
    }

    private static PgBouncerObserver observer(String host) {
        return observer(host, new Console(0, "*"));
    }

    private static PgBouncerObserver observer(String host, Console console) {
        return observer(host, (address, login, timeout) -> console);
    }

    private static PgBouncerObserver observer(String host, NodeDialer dialer) {
        return new PgBouncerObserver(
                dialer,
                new NodeAddress("rw", host, 6432),
                new Login(new Role("m", Path.of("m")), "pgbouncer", "a test", false),
                "m",
                List.of("orders"),
                List.of(node("pg1", "10.0.0.1"), node("pg2", "db1.example")),
                Duration.ofSeconds(1),
                () -> Instant.EPOCH);
    }

    private static Node node(String name, String host) {
        return new Node(name, host, 5432, "default", 100, true);
    }

    private static Rows rows(String... lines) {
        List<List<String>> words = Arrays.stream(lines).map(l -> List.of(l.split(" "))).toList();
        return new Rows(words.getFirst(), List.copyOf(words.subList(1, words.size())));
    }

    private static final class Console extends FakeSession {
        private final int peer;
        private final String addresses;
        private String pool = "orders app 0 1 0";
        private int most;
        private int paused;
        private final List<String> asked = new ArrayList<>();

        Console(int peer, String addresses) {
            this.peer = peer;
            this.addresses = addresses;
        }

        @Override
        public Rows query(String sql, Duration timeout) {
            asked.add(sql);
            return switch (sql) {
                case "SHOW DATABASES" -> databases(most, paused);
                case "SHOW CONFIG" ->
                        rows(
                                "key value",
                                "so_reuseport 1",
                                "auth_dbname auth",
                                "query_wait_timeout 7.5",
                                "peer_id " + peer,
                                "listen_addr " + addresses);
                case "SHOW STATE" -> rows("key value", "active yes", "paused no");
                case "SHOW SERVERS" -> rows("database addr port");
                case "SHOW POOLS" ->
                        rows(
                                "database user cl_waiting sv_active maxwait sv_idle sv_used sv_tested sv_login",
                                pool + " 0 0 0 0");
                default -> rows("version", "PgBouncer");
            };
        }
    }
}
