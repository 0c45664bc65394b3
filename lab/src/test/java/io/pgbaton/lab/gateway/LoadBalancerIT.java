package io.pgbaton.lab.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs HAProxy with the configuration in docs/install/load-balancers.md, changing only its
 * addresses.
 */
@Tag("reads-manual")
@Tag("long-gateway")
class LoadBalancerIT {
    @RegisterExtension static final SharedLab LAB = new SharedLab();

    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int WRITES = 5000;
    private static final int READS = 5001;

    @TempDir Path directory;

    @Test
    void shouldFollowReplayLagAndAFailover() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(HAPROXY), "this machine has no HAProxy");
        Lab lab = LAB.lab();
        Process haproxy = startHaproxy(lab);
        try {
            Topology before = LAB.topology();
            awaitRoutes(WRITES, Set.of(before.primary()));
            awaitRoutes(READS, before.rule().voters());

            // A standby with paused replay still receives and flushes all WAL.
            PostgresServer lagging = lab.node(before.rule().voters().first());
            lagging.asSuperuser("select pg_wal_replay_pause()");
            lab.node(before.primary())
                    .asSuperuser(
                            "select pg_logical_emit_message(true, 'test', repeat('x', 11 << 20))");
            awaitRoutes(READS, Set.of(before.rule().voters().last()));
            lagging.asSuperuser("select pg_wal_replay_resume()");
            awaitRoutes(READS, before.rule().voters());
            Health.await(lab);

            lab.kill(before.primary());
            await().atMost(TIMEOUT).until(() -> !LAB.topology().primary().equals(before.primary()));
            awaitRoutes(WRITES, Set.of(LAB.topology().primary()));

            lab.restart(before.primary());
            Health.await(lab);
            awaitRoutes(READS, LAB.topology().rule().voters());
            awaitRoutes(WRITES, Set.of(LAB.topology().primary()));
        } finally {
            haproxy.destroyForcibly().waitFor();
        }
    }

    private Process startHaproxy(Lab lab) throws IOException {
        String configuration =
                Files.readString(lab.checkout().resolve("docs/install/load-balancers.md"))
                        .split("```(haproxy)?", -1)[1]
                        .replace("bind :", "bind 127.0.0.1:")
                        .replaceAll("addr \\S+", "addr " + URI.create(Console.URL).getHost());
        for (PostgresServer node : lab.nodes()) {
            configuration = configuration.replace(node.name() + ".example.com", node.address());
        }
        assertThat(configuration).doesNotContain("example.com");
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
        ProcessBuilder builder =
                new ProcessBuilder(HAPROXY.toString(), "-db", "-f", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(lab.run().logs().resolve("haproxy.log").toFile());
        builder.environment()
                .put(
                        "PGBATON_TOKEN",
                        GatewayUser.create(lab, "haproxy", "viewer", directory).token());
        return builder.start();
    }

    /** Waits until one round of connections to a port reaches exactly the given nodes. */
    private static void awaitRoutes(int port, Set<String> nodes) {
        List<String> expected = nodes.stream().map(node -> LAB.lab().node(node).address()).toList();
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() ->
                        assertThat(
                                        List.of(
                                                serverBehind(port),
                                                serverBehind(port),
                                                serverBehind(port)))
                                .hasSameElementsAs(expected));
    }

    private static String serverBehind(int port) throws SQLException {
        String password = LAB.lab().nodes().getFirst().secrets().password(Role.APP);
        try (Connection client =
                        DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + port + "/orders?socketTimeout=5",
                                Role.APP.user(),
                                password);
                Statement statement = client.createStatement();
                ResultSet row = statement.executeQuery("select host(inet_server_addr())")) {
            row.next();
            return row.getString(1);
        }
    }
}
