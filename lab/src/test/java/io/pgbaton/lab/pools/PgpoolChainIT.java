package io.pgbaton.lab.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.identity.StagingCopy;
import io.pgbaton.lab.server.PgpoolServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.ServiceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests failover and switchover while clients write through PgBouncer and then pgpool-II. This
 * class has its own lab, because PgBouncer needs plain passwords here: pgpool-II does not accept
 * the SCRAM keys that the other labs log in with. The switchover deadline is longer than usual,
 * because the chain of pools takes about two seconds on a busy machine.
 */
@Tag("long-pgpool")
class PgpoolChainIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int CLIENTS = 4;
    private static final List<String> CONFIGURATORS = List.of("configurator-1", "configurator-2");

    @RegisterExtension
    static final AdoptedLab ADOPTED =
            new AdoptedLab(builder ->
                    builder.etcd(1)
                            .coordinators(1)
                            .with(Extra.PGPOOL)
                            .with(Extra.PGBOUNCER_VIA_PGPOOL)
                            .jvmOption(
                                    ServiceKind.FAILOVER_COORDINATOR,
                                    "-Dpgbaton.switchover.deadline=5s"));

    @Test
    void I16_shouldDetachACopyThatTakesThePrimarysAddress() {
        // Given
        Lab lab = ADOPTED.lab();
        String primary = ADOPTED.topology().primary();
        LabAdoption.cli(lab, "hold", "--reason", "a test");
        try (StagingCopy copy = new StagingCopy(lab, primary)) {
            lab.stop(primary);

            // When
            copy.startAsPrimary(lab.node(primary).address());

            // Then
            Await.until(
                    "the copy to be detached",
                    TIMEOUT,
                    () ->
                            CONFIGURATORS.stream()
                                    .anyMatch(name ->
                                            Commands.run(
                                                            "cat",
                                                            lab.logs(name).getFirst().toString())
                                                    .contains("detaching an unidentified server")));
            Await.until("pgpool-II to refuse writes", TIMEOUT, () -> !acceptsWrites(lab));
        } finally {
            lab.start(primary);
            LabAdoption.cli(lab, "release");
        }
        Await.until("pgpool-II to accept writes", TIMEOUT, () -> acceptsWrites(lab));
    }

    private static boolean acceptsWrites(Lab lab) {
        try (Connection connection = lab.pgpool().connect(new Properties());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TEMPORARY TABLE probe ()");
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    /** A node that an operator detached from pgpool-II must stay detached during the switchover. */
    @Test
    void shouldFailNoStatementInASwitchoverAndResumeWritesWhenThePrimaryDies() {
        // Given
        Lab lab = ADOPTED.lab();
        long pgpool = lab.pid("pgpool1").orElseThrow();
        String first = ADOPTED.topology().primary();
        String out = others(first).getFirst();
        lab.pgpool().order("pcp_detach_node", lab.node(out));
        awaitAllNodes(first, out);

        // When
        DrillOutcome planned = drill((ignored, primary) -> moveTo(others(primary, out).getFirst()));
        awaitAllNodes(planned.sealedPrimary().orElseThrow(), out);
        lab.pgpool().order("pcp_attach_node", lab.node(out));
        awaitAllNodes(planned);
        DrillOutcome killed = drill(Lab::kill);
        lab.restart(killed.oldPrimary());
        awaitAllNodes(killed);

        // Then
        assertThat(planned.good() && planned.moved()).as("%s", planned).isTrue();
        assertThat(planned.load().failedStatements()).as("%s", planned).isZero();
        assertThat(killed.good() && killed.moved()).as("%s", killed).isTrue();
        assertThat(lab.pid("pgpool1")).contains(pgpool);
    }

    /**
     * No configurator is running when the primary dies, so pgpool-II keeps waiting for the dead
     * primary.
     */
    @Test
    void shouldRoutePgpoolToANewPrimaryAfterItMissedTheFailover() {
        // Given
        Lab lab = ADOPTED.lab();
        String dead = ADOPTED.topology().primary();
        CONFIGURATORS.forEach(lab::kill);

        // When
        lab.kill(dead);
        Await.until("a failover", TIMEOUT, () -> !ADOPTED.topology().primary().equals(dead));
        CONFIGURATORS.forEach(lab::start);

        // Then
        String primary = ADOPTED.topology().primary();
        Await.until(
                "pgpool to write to " + primary,
                TIMEOUT,
                () -> "up primary".equals(nodes().get(lab.node(primary).address())));
        lab.restart(dead);
        awaitAllNodes(primary, "none");
    }

    /** pgpool-II opens no session while it uses a standby that is down. */
    @Test
    void shouldKeepStandbysDetachedWithoutLoadBalancing() throws IOException {
        // Given
        Lab lab = ADOPTED.lab();
        String first = ADOPTED.topology().primary();
        String standby = others(first).getFirst();
        restartPgpoolWith("load_balance_mode = off");
        try {
            awaitNodes(first, others(first));

            // When
            lab.stop(standby);
            boolean writable = acceptsWrites(lab);
            lab.start(standby);
            Health.await(lab);
            DrillOutcome planned = drill((ignored, primary) -> moveTo(standby));
            awaitNodes(standby, others(standby));
            Health.await(lab);
            DrillOutcome killed = drill(Lab::kill);
            lab.restart(killed.oldPrimary());

            // Then
            assertThat(writable).isTrue();
            assertThat(planned.good() && planned.moved()).as("%s", planned).isTrue();
            assertThat(planned.load().failedStatements()).as("%s", planned).isZero();
            assertThat(killed.good() && killed.moved()).as("%s", killed).isTrue();
            String last = killed.sealedPrimary().orElseThrow();
            awaitNodes(last, others(last));
        } finally {
            restartPgpoolWith("load_balance_mode = on");
        }
        awaitAllNodes(ADOPTED.topology().primary(), "none");
    }

    private static void restartPgpoolWith(String setting) throws IOException {
        Lab lab = ADOPTED.lab();
        PgpoolServer pgpool = lab.pgpool();
        Path file = pgpool.run().of(pgpool.name()).resolve("pgpool.conf");
        Files.writeString(file, setting + "\n", StandardOpenOption.APPEND);
        // A smart shutdown would wait for PgBouncer's sessions.
        lab.signal(pgpool.name(), "INT");
        Await.until("pgpool-II to stop", TIMEOUT, () -> lab.pid(pgpool.name()).isEmpty());
        lab.start(pgpool.host());
    }

    /** Returns the names of all nodes except the given ones. */
    private static List<String> others(String... names) {
        return ADOPTED.lab().nodes().stream()
                .map(PostgresServer::name)
                .filter(name -> !List.of(names).contains(name))
                .toList();
    }

    private static void moveTo(String node) {
        Lab lab = ADOPTED.lab();
        Await.until(
                "a switchover to " + node,
                TIMEOUT,
                () -> {
                    SwitchoverOrder.submit(lab, ADOPTED.topology().primary(), node);
                    return SwitchoverOrder.awaitEnd(lab).state() == SwitchoverRequest.State.DONE;
                });
    }

    private static DrillOutcome drill(FailoverDrill.Trigger trigger) {
        try (FailoverDrill drill = new FailoverDrill(ADOPTED.lab(), CLIENTS, 100, trigger)) {
            return drill.run(FailoverDrill.Listener.NONE);
        }
    }

    /**
     * Waits until pgpool-II routes writes to the new primary, and uses all other nodes as standbys.
     */
    private static void awaitAllNodes(DrillOutcome outcome) {
        awaitAllNodes(outcome.sealedPrimary().orElseThrow(), "none");
    }

    /**
     * Waits until pgpool-II routes writes to {@code primary}, and uses all other nodes as standbys
     * except {@code out}, which an operator detached.
     */
    private static void awaitAllNodes(String primary, String out) {
        awaitNodes(primary, List.of(out));
    }

    private static void awaitNodes(String primary, List<String> detached) {
        Map<String, String> wanted = new TreeMap<>();
        ADOPTED.lab()
                .nodes()
                .forEach(node ->
                        wanted.put(
                                node.address(),
                                (detached.contains(node.name()) ? "down " : "up ")
                                        + (node.name().equals(primary) ? "primary" : "standby")));
        Await.until("pgpool to use " + wanted, TIMEOUT, () -> nodes().equals(wanted));
    }

    private static Map<String, String> nodes() {
        Map<String, String> nodes = new TreeMap<>();
        Properties simple = new Properties();
        // pgpool-II handles SHOW pool_nodes itself only in the simple query protocol.
        simple.setProperty("preferQueryMode", "simple");
        try (Connection connection = ADOPTED.lab().pgpool().connect(simple);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW pool_nodes")) {
            while (row.next()) {
                if (row.getString("hostname").isEmpty()) {
                    // Skip backend numbers that pgpool.conf does not define.
                    continue;
                }
                nodes.put(
                        row.getString("hostname"),
                        row.getString("status") + " " + row.getString("role"));
            }
        } catch (SQLException e) {
            return Map.of();
        }
        return nodes;
    }
}
