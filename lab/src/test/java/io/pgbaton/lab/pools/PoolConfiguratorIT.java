package io.pgbaton.lab.pools;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabPools;
import io.pgbaton.lab.server.Secrets.Role;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests two pool-configurators with a real PgBouncer. The test writes the coordinator's keys in
 * etcd itself. pg2 remains a standby, which is sufficient as a pool's target because the test only
 * reads.
 */
class PoolConfiguratorIT {

    private static final String CLUSTER = LabClusterFile.CLUSTER;
    private static final Key<AppliedPool> APPLIED = Key.pool(CLUSTER, "rw");

    private static final Vertx VERTX = Vertx.vertx();

    private static Lab lab;
    private static Store store;
    private static String declared = "";
    private static long epoch;

    @BeforeAll
    static void start() throws Exception {
        lab = Lab.builder().nodes(2).etcd(1).pgbouncer(true).configurators(2).start();
        store = EtcdStore.connect(List.of(lab.etcdEndpoints().split(",")));
        soon(() -> assertThat(store.health().quorum()).isTrue());
        declared = Files.readString(LabClusterFile.write(lab, "0s"));
        put(Key.spec(CLUSTER), spec(declared));
    }

    @AfterAll
    static void stop() {
        if (store != null) {
            store.close();
        }
        if (lab != null) {
            lab.close();
        }
        VERTX.close();
    }

    @BeforeEach
    void serveFromPg1() {
        seal("pg1");
        soon(() -> assertThat(server()).isEqualTo(address("pg1")));
    }

    /** Waits for the reload of the current epoch, which would undo a {@code SET} on the console. */
    private static void awaitDeferredReload() {
        soon(() ->
                assertThat(Files.readString(lab.pgbouncer().fragment()))
                        .contains("epoch=" + epoch));
        LabPools.awaitSettled(lab);
    }

    @Test
    void shouldRerouteThePoolForANewEpochAndRecordIt() {
        // When
        seal("pg2");
        // Then
        soon(() -> assertThat(server()).isEqualTo(address("pg2")));
        soon(() ->
                assertThat(store.get(APPLIED).map(stored -> stored.value()))
                        .get()
                        .matches(a -> a.epoch().number() == epoch)
                        .matches(a -> a.target().equals(address("pg2") + ":5432")));
    }

    /**
     * Drivers use prepared statements by default, and each transaction may get a different server
     * connection.
     */
    @Test
    void shouldRunAPreparedStatementOnAnotherServerConnection() throws Exception {
        // Given
        Properties driver = new Properties();
        driver.setProperty("prepareThreshold", "1");
        try (Connection connection = lab.pgbouncer().connect(driver);
                PreparedStatement statement =
                        connection.prepareStatement(
                                "select host(inet_server_addr()) where 1 = ?")) {
            statement.setInt(1, 1);
            assertThat(answer(statement)).isEqualTo(address("pg1"));

            // When
            seal("pg2");

            // Then
            soon(() -> assertThat(answer(statement)).isEqualTo(address("pg2")));
        }
    }

    @Test
    void shouldPassNoSessionStateToTheNextClient() throws Exception {
        // Given
        awaitDeferredReload();
        try (Connection first = lab.pgbouncer().connect(new Properties());
                Connection second = lab.pgbouncer().connect(new Properties());
                PreparedStatement leave =
                        first.prepareStatement(
                                """
                                do $$ begin
                                  create temporary table secrets (id serial); insert into secrets default values;
                                  execute 'declare leaked cursor with hold for table secrets'; listen news;
                                  set app.tenant = 7; set role pg_database_owner; set search_path = '';
                                  set default_transaction_isolation = serializable; set statement_timeout = '1h';
                                end $$; select pg_backend_pid()::text\
                                """);
                PreparedStatement look =
                        second.prepareStatement(
                                """
                                select concat_ws(' ', current_user, current_schema, current_setting('statement_timeout'), nullif(current_setting('app.tenant'), ''),
                                         to_regclass('secrets'), (select name from pg_cursors where is_holdable), (select pg_listening_channels()))
                                 where pg_backend_pid()::text = ?\
                                """)) {
            // When
            leave.execute();
            leave.getMoreResults();
            ResultSet server = leave.getResultSet();
            server.next();
            look.setString(1, server.getString(1));

            // Then
            await().ignoreException(SQLException.class)
                    .untilAsserted(() -> assertThat(answer(look)).isEqualTo("app public 0"));
        }
    }

    @Test
    void shouldPauseOnSuspicionOnlyUpToTheTimeLimit() {
        // When
        put(
                Key.suspicion(CLUSTER),
                new Suspicion(new Epoch(epoch), "pg1", Instant.now(), List.of("a")));
        // Then
        soon(() -> assertThat(answersWithin(Duration.ofMillis(200))).isFalse());
        soon(() -> assertThat(answersWithin(Duration.ofMillis(200))).isTrue());
        remove(Key.suspicion(CLUSTER));
    }

    @Test
    void shouldHoldClientsWithoutAnErrorUntilARecoveryIsSealed() throws Exception {
        // Given
        put(
                Key.recovery(CLUSTER),
                Journal.begin(
                        new Epoch(epoch + 1),
                        1,
                        Journal.Kind.FAILOVER,
                        "pg1",
                        "a test",
                        Instant.now()));
        // Long enough that a slow response on a busy machine is not mistaken for a pause.
        soon(() -> assertThat(answersWithin(Duration.ofSeconds(2))).isFalse());
        CompletableFuture<String> queued =
                CompletableFuture.supplyAsync(this::server, Thread::startVirtualThread);
        await().during(Duration.ofSeconds(3)).until(() -> !queued.isDone());
        // When
        seal("pg2");
        // Then
        assertThat(queued.get(10, TimeUnit.SECONDS)).isEqualTo(address("pg2"));
        remove(Key.recovery(CLUSTER));
    }

    /** PgBouncer counts an interrupted server login as failed, and then rejects clients. */
    @Test
    void shouldLoadANewConnectQueryWithoutInterruptingAServerLogin() throws Exception {
        // Given
        awaitDeferredReload();
        Path log = lab.run().log(lab.pgbouncer().name());
        delayLogins(1);
        console("RECONNECT orders", "paused");
        int logged = Files.readString(log).length();
        try {
            CompletableFuture<String> client =
                    CompletableFuture.supplyAsync(this::server, Thread::startVirtualThread);
            await().until(() -> client.isDone() || console("SHOW POOLS", "sv_login").contains("1"));

            // When
            NodeIdentity primary =
                    new NodeIdentity(address("pg1"), 5432, null, "a test", Instant.now());
            put(Key.identities(CLUSTER), new Identities(null, Map.of("pg1", primary)));

            // Then
            soon(() ->
                    assertThat(Files.readString(log).substring(logged)).contains("RELOAD command"));
            assertThat(Files.readString(lab.pgbouncer().fragment())).contains("connect_query");
            assertThat(Files.readString(log).substring(logged))
                    .doesNotContain("connect string changed");
            assertThat(client.get(30, TimeUnit.SECONDS)).isEqualTo(address("pg1"));
        } finally {
            delayLogins(0);
            remove(Key.identities(CLUSTER));
            soon(() ->
                    assertThat(Files.readString(lab.pgbouncer().fragment()))
                            .doesNotContain("connect_query"));
        }
    }

    @Test
    void shouldGiveNoClientAConnectionToAFencedServer() throws Exception {
        // Given
        setStandbyNames("= pg2");
        NodeIdentity primary =
                new NodeIdentity(address("pg1"), 5432, null, "a test", Instant.now());
        put(Key.identities(CLUSTER), new Identities(null, Map.of("pg1", primary)));
        Path log = lab.run().log("pg1");
        try {
            soon(() -> assertThat(lab.pgbouncer().fragment()).content().contains("connect_query"));
            LabPools.awaitSettled(lab);
            assertThat(server()).isEqualTo(address("pg1"));
            int logged = Files.readString(log).length();

            // When
            setStandbyNames("= '" + StandbyNames.fenced(new Epoch(epoch + 1)) + "'");
            console("RECONNECT orders", "paused");
            CompletableFuture<String> client =
                    CompletableFuture.supplyAsync(this::server, Thread::startVirtualThread);

            // Then
            soon(() ->
                    assertThat(Files.readString(log).substring(logged))
                            .contains("terminating connection due to administrator command"));
            assertThat(client.getNow("waiting")).isNotEqualTo(address("pg1"));
        } finally {
            setStandbyNames("to default");
            remove(Key.identities(CLUSTER));
            soon(() ->
                    assertThat(lab.pgbouncer().fragment())
                            .content()
                            .doesNotContain("connect_query"));
        }
    }

    private static void setStandbyNames(String assignment) {
        lab.node("pg1")
                .asSuperuser(
                        "alter system set synchronous_standby_names "
                                + assignment
                                + "; select pg_reload_conf();");
    }

    private static void delayLogins(int seconds) {
        lab.node("pg1")
                .asSuperuser(
                        "alter system set pre_auth_delay = "
                                + seconds
                                + ";\nselect pg_reload_conf();\n");
    }

    @Test
    void shouldRepairAManuallyEditedIncludeFile() throws Exception {
        // Given
        Path fragment = lab.pgbouncer().fragment();
        String right = Files.readString(fragment);
        // When
        Files.writeString(fragment, right.replace(address("pg1"), "127.0.0.99"));
        // Then
        await().atMost(Duration.ofSeconds(2))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(Files.readString(fragment)).isEqualTo(right));
        soon(() -> assertThat(server()).isEqualTo(address("pg1")));
    }

    @Test
    void shouldRouteByTheCurrentEpochAfterARestartOfPgBouncer() {
        // Given
        lab.kill(lab.pgbouncer().host());
        seal("pg2");
        // When
        lab.start(lab.pgbouncer().host());
        // Then
        soon(() -> assertThat(server()).isEqualTo(address("pg2")));
    }

    @Test
    void I7_shouldRefuseALowerEpoch() {
        // Given
        long newest = epoch;
        // When
        put(Key.topology(CLUSTER), topology(newest - 1, "pg2"));
        // Then
        await().during(Duration.ofMillis(2500)).until(() -> server().equals(address("pg1")));
        put(Key.topology(CLUSTER), topology(newest, "pg1"));
    }

    @Test
    void shouldPauseManyDatabasesOverAFewConnections() throws Exception {
        // Given
        String names = IntStream.range(1, 55).mapToObj(i -> ", d" + i).collect(joining());
        put(Key.spec(CLUSTER), spec(declared.replace("[orders]", "[orders" + names + "]")));
        soon(() -> assertThat(console("SHOW DATABASES", "name")).contains("d1", "d54"));
        Epoch next = new Epoch(epoch + 1);
        try (Connection connection = lab.pgbouncer().connect(new Properties());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select 1");

            // When
            put(
                    Key.recovery(CLUSTER),
                    Journal.begin(next, 1, Journal.Kind.SWITCHOVER, "pg1", "a test", Instant.now())
                            .withPhase(RecoveryPhase.REVOKING));

            // Then
            soon(() ->
                    assertThat(console("SHOW DATABASES", "paused"))
                            .filteredOn("1"::equals)
                            .hasSize(55));
            await().during(Duration.ofSeconds(1)).until(() -> !quiet(next));
            assertThat(console("SHOW CLIENTS", "database"))
                    .filteredOn("pgbouncer"::equals)
                    .hasSizeLessThanOrEqualTo(2 * 5 + 1);
            connection.commit();
            soon(() -> assertThat(quiet(next)).isTrue());
        } finally {
            seal("pg1");
            remove(Key.recovery(CLUSTER));
            put(Key.spec(CLUSTER), spec(declared));
        }
    }

    /**
     * In session mode a server connection is released only when its client disconnects, so waiting
     * for that would block a switchover forever.
     */
    @Test
    void shouldNotWaitForClientsInSessionMode() throws Exception {
        // Given
        awaitDeferredReload();
        console("SET pool_mode = 'session'", "paused");
        Epoch next = new Epoch(epoch + 1);
        try (Connection connection = lab.pgbouncer().connect(new Properties());
                Statement statement = connection.createStatement()) {
            statement.execute("select 1");

            // When
            put(
                    Key.recovery(CLUSTER),
                    Journal.begin(next, 1, Journal.Kind.SWITCHOVER, "pg1", "a test", Instant.now())
                            .withPhase(RecoveryPhase.REVOKING));

            // Then
            soon(() -> assertThat(quiet(next)).isTrue());
        } finally {
            seal("pg1");
            remove(Key.recovery(CLUSTER));
            console("SET pool_mode = 'transaction'", "paused");
        }
    }

    /**
     * A pause that closely follows another is attributed to a configurator, so the test repeats it,
     * as an operator would.
     */
    @Test
    void shouldNotResumeADatabaseThatAnOperatorPaused() throws Exception {
        // Given
        soon(() -> {
            if (!paused()) {
                console("PAUSE orders", "paused");
            }
            assertThat(store.get(Key.byHand(CLUSTER, "rw"))).isPresent();
        });

        // When
        seal("pg2");

        // Then
        soon(() ->
                assertThat(console("SHOW DATABASES", "host"))
                        .contains(address("pg2"))
                        .doesNotContain(address("pg1")));
        assertThat(paused()).isTrue();
        console("RESUME orders", "paused");
        soon(() -> assertThat(server()).isEqualTo(address("pg2")));
        soon(() -> assertThat(store.get(Key.byHand(CLUSTER, "rw"))).isEmpty());
    }

    private static boolean paused() throws NodeException {
        return console("SHOW DATABASES", "paused").contains("1");
    }

    @Test
    void shouldLetPgBouncerShutDownCleanly() {
        // Given
        String pgbouncer = lab.pgbouncer().name();

        // When
        lab.signal(pgbouncer, "TERM");

        // Then
        try {
            soon(() -> assertThat(lab.pid(pgbouncer)).isEmpty());
        } finally {
            lab.kill(lab.pgbouncer().host());
            lab.start(lab.pgbouncer().host());
        }
    }

    @Test
    void shouldKeepWorkingWithOneOfTwoConfigurators() {
        // Given
        lab.kill("configurator-1");
        // When
        seal("pg2");
        // Then
        soon(() -> assertThat(server()).isEqualTo(address("pg2")));
        lab.start("configurator-1");
    }

    private static StoredSpec spec(String text) {
        return new StoredSpec(text, "a test", Instant.now());
    }

    private static boolean quiet(Epoch of) {
        return store.get(Key.pause(CLUSTER, "rw"))
                .filter(p -> p.value().epoch().equals(of))
                .isPresent();
    }

    /** Runs a command on PgBouncer's admin console and returns one column of the result. */
    private static List<@Nullable String> console(String sql, String column) throws NodeException {
        NodeAddress address = new NodeAddress("rw", lab.pgbouncer().address(), 6432);
        Login login =
                new Login(
                        new ClusterSpec.Role(
                                Role.CONTROL.user(), lab.pgbouncer().secrets().file(Role.CONTROL)),
                        "pgbouncer",
                        "a-test",
                        false);
        try (Session session = new PgDialer(VERTX).connect(address, login, Duration.ofSeconds(5))) {
            Rows rows = session.query(sql, Duration.ofSeconds(5));
            return IntStream.range(0, rows.size()).mapToObj(i -> rows.get(i, column)).toList();
        }
    }

    private static void seal(String primary) {
        epoch++;
        put(Key.topology(CLUSTER), topology(epoch, primary));
    }

    private static Topology topology(long number, String primary) {
        String voter = primary.equals("pg1") ? "pg2" : "pg1";
        QuorumRule rule =
                new QuorumRule(new Epoch(number), primary, new TreeSet<>(List.of(voter)), 1);
        return new Topology(new Epoch(number), primary, rule, null, 1, Instant.now(), "a test");
    }

    private static <T> void put(Key<T> key, T value) {
        await().atMost(Duration.ofSeconds(10))
                .ignoreException(StoreUnavailable.class)
                .untilAsserted(() -> write(key, value));
    }

    private static <T> void write(Key<T> key, T value) {
        Optional<Versioned<T>> old = store.get(key);
        Change<T> change =
                old.map(o -> Change.replace(key, o, value))
                        .orElseGet(() -> Change.create(key, value));
        assertThat(store.commit(null, List.of(change))).isPresent();
    }

    private static <T> void remove(Key<T> key) {
        store.get(key).ifPresent(old -> store.commit(null, List.of(Change.delete(key, old))));
    }

    private static String address(String node) {
        return lab.node(node).address();
    }

    private boolean answersWithin(Duration time) throws Exception {
        try {
            CompletableFuture.supplyAsync(this::server, Thread::startVirtualThread)
                    .get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        }
    }

    private String server() {
        try (Connection connection = lab.pgbouncer().connect(new Properties());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select host(inet_server_addr())")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    private static String answer(PreparedStatement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getString(1);
        }
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }
}
