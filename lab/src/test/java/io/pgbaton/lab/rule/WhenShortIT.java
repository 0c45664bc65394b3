package io.pgbaton.lab.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code whenShort: degrade} on real servers: writes continue without any standby, and become
 * synchronous again when one returns.
 */
@Tag("long-failover")
class WhenShortIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static Lab lab;
    private static EtcdJsonClient etcd;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().withoutPools(3).start();
        etcd = new EtcdJsonClient(lab);
        LabAdoption.adopt(lab, "0s");
        degrade();
    }

    @AfterAll
    static void stopLab() {
        lab.close();
    }

    /** An old primary is a voter before it has rejoined, so the rule alone does not suffice. */
    @BeforeEach
    void awaitWhole() {
        Await.until("two streaming standbys", TIMEOUT, WhenShortIT::bothStream);
        await("a whole rule", t -> t.rule().n() == 1 && t.rule().voters().size() == 2);
    }

    @Test
    void shouldCommitWithoutAnyStandbyAndBecomeSynchronousWhenOneReturns() {
        // Given
        List<String> standbys = List.copyOf(topology().rule().voters());

        // When
        standbys.forEach(lab::kill);
        await("n = 0", t -> t.rule().n() == 0);
        write();
        String reported = LabAdoption.cli(lab, "status");
        standbys.forEach(lab::start);
        awaitWhole();

        // Then
        assertThat(reported).contains("asynchronous (n = 0): commits do not wait for", "DEGRADED");
        write();
        assertThat(LabAdoption.cli(lab, "status")).contains("ANY 1 of");
    }

    /**
     * The last voter accepts writes immediately after its promotion; the other nodes rejoin as its
     * standbys.
     */
    @Test
    void shouldAcceptWritesAfterPromotingTheLastStandby() {
        // Given
        String first = topology().primary();
        List<String> standbys = List.copyOf(topology().rule().voters());
        lab.kill(standbys.getLast());
        await("one voter", t -> t.rule().voters().size() == 1);

        // When
        lab.kill(first);
        await("the last one", t -> t.primary().equals(standbys.getFirst()));
        Topology alone = topology();
        write();
        lab.start(standbys.getLast());
        lab.restart(first);

        // Then
        assertThat(alone.rule().n()).isZero();
        awaitWhole();
        write();
    }

    /** Follows the advice that {@code status} gives when the last standby was promoted. */
    @Test
    void shouldExplainWhyAPromotedStandbyWaitsAndAcceptWritesOnceTheClusterMayDegrade() {
        // Given
        LabAdoption.reapply(
                lab,
                text ->
                        text.replace("shrinkAfter: 10s", "shrinkAfter: 1s")
                                .replace("blockAfter:", "waitForPrimary: 0s, blockAfter:"));
        String first = topology().primary();
        List<String> standbys = List.copyOf(topology().rule().voters());
        String last = standbys.getFirst();
        lab.kill(standbys.getLast());
        awaitStatus(last + " takes over, but writes then wait");

        // When
        lab.kill(first);

        // Then
        assertThat(awaitStatus("or set durability.whenShort: degrade"))
                .containsPattern(last + " +new primary .* writes wait for a standby")
                .doesNotContain("WRITABLE", "login errors");

        // When
        degrade();

        // Then
        await("the last one", t -> t.primary().equals(last) && t.rule().n() == 0);
        write();
        lab.start(standbys.getLast());
        lab.restart(first);
        awaitWhole();
    }

    private static String awaitStatus(String text) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> LabAdoption.status(lab), status -> status.contains(text));
    }

    private static void degrade() {
        LabAdoption.reapply(
                lab,
                text ->
                        text.replace(
                                "shrinkAfter: 10s, whenShort: block",
                                "shrinkAfter: 1s, whenShort: degrade"));
    }

    private static void await(String what, Predicate<Topology> condition) {
        Await.until(
                what, TIMEOUT, () -> topology().pending() == null && condition.test(topology()));
    }

    private static boolean bothStream() {
        try (Connection connection =
                        lab.node(topology().primary()).connect(Role.MONITOR, "postgres");
                Statement statement = connection.createStatement();
                ResultSet count =
                        statement.executeQuery(
                                "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")) {
            return count.next() && count.getInt(1) == 2;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static void write() {
        try (Connection connection = lab.node(topology().primary()).connect(Role.APP, "orders");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS written (id int)");
            statement.execute("INSERT INTO written VALUES (1)");
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static Topology topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }
}
