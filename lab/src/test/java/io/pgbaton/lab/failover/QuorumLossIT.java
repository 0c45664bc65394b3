package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.Endpoints;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the loss of two of three etcd members: no failover starts, the primary is not demoted, and
 * {@code pgbaton status} reports the lost quorum.
 */
class QuorumLossIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> DEAD_MEMBERS = List.of("etcd2", "etcd3");
    private static final List<InetSocketAddress> COORDINATORS =
            List.of(
                    new InetSocketAddress("127.0.0.61", 8082),
                    new InetSocketAddress("127.0.0.62", 8082),
                    new InetSocketAddress("127.0.0.63", 8082));

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @BeforeEach
    void awaitDecider() {
        await().atMost(TIMEOUT).until(QuorumLossIT::somebodyDecides);
    }

    @Test
    void shouldNotDemoteARunningPrimary() throws SQLException {
        // Given
        Topology before = ADOPTED.topology();
        PostgresServer primary = lab.node(before.primary());
        Map<String, Promise> promises = Promises.of(lab);
        try (LoadClient load = ADOPTED.load()) {

            // When
            loseQuorum();

            // Then
            assertThatStatusTellsIt(primary.name());
            ADOPTED.awaitWrites(load);
            assertThat(new ClusterInspector(lab.nodes()).writable()).containsExactly(primary);
            assertThat(names(primary)).isEqualTo(before.rule().standbyNames().value());
            assertThat(Promises.of(lab)).isEqualTo(promises);

            // When
            DEAD_MEMBERS.forEach(lab::start);

            // Then
            await().atMost(TIMEOUT).until(QuorumLossIT::somebodyDecides);
            ADOPTED.assertWritesGoOn(load, primary.name());
            assertThat(ADOPTED.topology()).isEqualTo(before);
        }
    }

    @Test
    void shouldPromoteNoStandbyBeforeTheQuorumIsBack() {
        // Given
        DeadUnwatched dead = new DeadUnwatched();

        // When
        DrillOutcome outcome;
        try (FailoverDrill drill = new FailoverDrill(lab, 4, 100)) {
            outcome = drill.run(dead);
        }

        // Then
        assertThat(outcome.good()).as("%s", outcome).isTrue();
        lab.reclone(outcome.oldPrimary(), outcome.writable().getFirst());
    }

    /**
     * Takes etcd's quorum away before the primary is killed, and restores it only after the primary
     * has been down for longer than failure detection takes.
     */
    private static final class DeadUnwatched implements FailoverDrill.Listener {
        private static final Duration LONG = Duration.ofSeconds(4);

        private final Set<String> sawItDeadForLong = ConcurrentHashMap.newKeySet();
        private volatile String primary = "";

        @Override
        public void before(String node, long epoch) {
            loseQuorum();
            primary = node;
        }

        @Override
        public void killed(String node, Instant at) {
            await().atMost(TIMEOUT).until(() -> sawItDeadForLong.size() == 3);
            assertThat(new ClusterInspector(lab.nodes()).writable()).isEmpty();
            assertThatStatusTellsIt(node);
            assertThatTheReportHasTheNodesButNoSecret(node);
            DEAD_MEMBERS.forEach(lab::start);
        }

        @Override
        public void received(Envelope event) {
            if (event.data() instanceof NodeObserved seen
                    && seen.node().equals(primary)
                    && seen.outcome() == ProbeOutcome.REFUSED
                    && seen.outcomeAgeMillis() >= LONG.toMillis()) {
                sawItDeadForLong.add(seen.vantage());
            }
        }
    }

    private static void loseQuorum() {
        DEAD_MEMBERS.forEach(lab::kill);
        await().atMost(TIMEOUT).until(() -> !somebodyDecides());
    }

    private static boolean somebodyDecides() {
        return COORDINATORS.stream()
                .map(address -> Endpoints.get(address, "/q/health/ready").orElse(""))
                .anyMatch(health -> health.contains("\"decides\": \"" + LabClusterFile.CLUSTER));
    }

    private static void assertThatStatusTellsIt(String node) {
        assertThatExceptionOfType(LabFailure.class)
                .isThrownBy(() -> LabAdoption.cli(lab, "status"))
                .satisfies(ended -> {
                    assertThat(ended.what()).endsWith("status 1");
                    assertThat(ended.advice())
                            .contains("etcd has no quorum: pgbaton cannot fail over")
                            .contains("demotes no primary")
                            .contains(node);
                });
    }

    private static void assertThatTheReportHasTheNodesButNoSecret(String node) {
        Secrets secrets = new Secrets(lab.run());
        assertThat(LabAdoption.cli(lab, "report", "-"))
                .contains("etcd is unavailable", "\"" + node + "\"", "io.pgbaton.topology.changed")
                .doesNotContain(Stream.of(Role.values()).map(secrets::password).toList());
    }

    private static String names(PostgresServer node) throws SQLException {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("show synchronous_standby_names")) {
            row.next();
            return row.getString(1);
        }
    }
}
