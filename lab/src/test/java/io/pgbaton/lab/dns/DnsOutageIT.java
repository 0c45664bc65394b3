package io.pgbaton.lab.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.DnsServer.Mode;
import io.pgbaton.lab.server.LabNames;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests failover and switchover during DNS outages. Every server is declared by host name, and
 * every connection verifies that name with TLS. The nodes' certificates contain no IP address.
 */
@Tag("long-dns")
class DnsOutageIT {
    private static final String MOVED = "127.0.0.18";

    @RegisterExtension
    static final AdoptedLab CLUSTER =
            new AdoptedLab(builder ->
                    builder.names()
                            .with(Extra.TLS)
                            .with(Extra.TLS_TO_NODES)
                            .coordinators(2)
                            .configurators(1));

    private final NamedCluster named = new NamedCluster(CLUSTER);

    @BeforeEach
    void awaitRoutes() {
        named.awaitRoutes();
    }

    @AfterEach
    void restoreDns() {
        Lab lab = CLUSTER.lab();
        lab.nodes().forEach(node -> lab.dns().resolve(node.name(), node.address()));
        lab.dns().set(Mode.ANSWERING);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ANSWERING")
    void shouldFailOverFromAPoweredOffPrimary(Mode outage) {
        // Given
        Lab lab = CLUSTER.lab();
        String old = CLUSTER.topology().primary();
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            lab.dns().set(outage);

            // When
            lab.cut(old);
            lab.kill(old);
            named.awaitPrimaryOtherThan(old);

            // Then
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        assertThat(logsOf("coordinator", "configurator", "monitor"))
                .doesNotContain("has been blocked for");
        restoreDns();
        lab.heal(old);
        lab.restart(old);
        Health.await(lab);
    }

    @Test
    void shouldSwitchOverAndRejoinTheOldPrimaryWhileDnsIsSilent() {
        // Given
        Lab lab = CLUSTER.lab();
        String old = CLUSTER.topology().primary();
        LabAdoption.cli(lab, "status");
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            lab.dns().set(Mode.SILENT);

            // When
            LabAdoption.cli(lab, "switchover");

            // Then
            assertThat(CLUSTER.topology().primary()).isNotEqualTo(old);
            Health.await(lab);
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
            assertThat(load.report(System.nanoTime()).failedStatements()).isZero();
        }
    }

    @Test
    void shouldFailOverWithServicesAndAPoolThatStartedDuringADnsOutage() {
        // Given
        Lab lab = CLUSTER.lab();
        String old = CLUSTER.topology().primary();
        List<String> restarted =
                List.of(
                        "monitor-a",
                        "monitor-b",
                        "coordinator-1",
                        "coordinator-2",
                        "configurator-1",
                        "pgbouncer1");
        lab.dns().set(Mode.SILENT);
        restarted.forEach(lab::kill);
        restarted.parallelStream().forEach(lab::start);
        Health.await(lab);
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);

            // When
            lab.kill(old);
            named.awaitPrimaryOtherThan(old);

            // Then
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        lab.restart(old);
        Health.await(lab);
    }

    @Test
    void shouldFailOverWhenTheDeciderEtcdAndKafkaMustReconnectWhileDnsIsSilent() {
        // Given
        Lab lab = CLUSTER.lab();
        String old = CLUSTER.topology().primary();
        String decider = CLUSTER.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();
        LabAdoption.cli(lab, "events");
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            lab.dns().set(Mode.SILENT);
            List<String> restarted = List.of("etcd1", "etcd2", "etcd3", "kafka1");
            restarted.forEach(lab::kill);
            restarted.parallelStream().forEach(lab::start);

            // When
            lab.kill(decider);
            lab.kill(old);
            named.awaitPrimaryOtherThan(old);

            // Then
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        Await.until(
                "the event of the failover",
                NamedCluster.TIMEOUT,
                () ->
                        LabAdoption.cli(lab, "events", "--json")
                                .contains("\"epoch\":" + CLUSTER.topology().epoch() + ","));
        restoreDns();
        lab.start(decider);
        lab.restart(old);
        Health.await(lab);
    }

    @Test
    void shouldFollowANewAddressOnlyAfterItsServerIsIdentified() {
        // Given: a standby that has restarted at a new address
        Lab lab = CLUSTER.lab();
        String node = CLUSTER.topology().rule().voters().first();
        String home = lab.node(node).address();
        lab.stop(node);
        Commands.runAsPostgres(
                "listen_addresses = '%s,%s'\n".formatted(home, MOVED),
                List.of(
                        "tee",
                        "-a",
                        lab.run().of(node).resolve("data/postgresql.conf").toString()));
        lab.dns().resolve(node, MOVED);
        lab.restart(node);
        Health.await(lab);
        named.awaitRoutesTo(node, MOVED);
        try (LoadClient load = CLUSTER.load()) {
            // When: it becomes the primary
            lab.dns().set(Mode.SILENT);
            LabAdoption.cli(lab, "switchover", "--to", node);

            // Then
            Health.await(lab);
            named.awaitFollowedAt(node, MOVED);

            // When: its name resolves to another server
            String wrong = lab.node(CLUSTER.topology().rule().voters().first()).address();
            lab.dns().resolve(node, wrong);
            lab.dns().set(Mode.ANSWERING);
            String noticed = "name=%s addresses=[%s]".formatted(LabNames.of(node), wrong);
            Await.until(
                    "the services to see the wrong record",
                    NamedCluster.TIMEOUT,
                    () ->
                            Stream.of("configurator", "coordinator")
                                    .allMatch(kind -> logsOf(kind).contains(noticed)));
            CLUSTER.awaitWrites(load);

            // Then
            assertThat(named.poolHosts()).contains(MOVED + " " + LabNames.of(node));
            assertThat(CLUSTER.topology().rule().voters())
                    .allMatch(standby -> named.streamsFrom(standby, MOVED));

            // When: its name resolves to another address of the running server
            lab.dns().resolve(node, home);

            // Then
            named.awaitFollowedAt(node, home);
            CLUSTER.assertWritesGoOn(load, node);
            assertThat(load.report(System.nanoTime()).failedStatements()).isZero();
        }
    }

    @Test
    void shouldCompleteAChangeOfHostaddrThatWasWrittenButNotReloaded() throws SQLException {
        // Given: a standby without hostaddr, whose control lock keeps the decider from repairing it
        String primary = CLUSTER.topology().primary();
        String address = CLUSTER.lab().node(primary).address();
        String standby = CLUSTER.topology().rule().voters().first();
        String decider = CLUSTER.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();
        try (Connection connection = CLUSTER.lab().node(standby).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement()) {
            ResultSet row =
                    statement.executeQuery(
                            "select current_setting('primary_conninfo'), pg_advisory_lock(%d)"
                                    .formatted(ControlSession.LOCK_KEY));
            assertThat(row.next()).isTrue();
            String wanted = row.getString(1);
            String set = "alter system set primary_conninfo = ";
            statement.execute(set + Sql.literal(Conninfo.withHostaddr(wanted, null)));
            statement.execute("select pg_reload_conf()");
            Await.until(
                    "the standby to reconnect",
                    NamedCluster.TIMEOUT,
                    () -> !named.streamsFrom(standby, address));

            // When: the decider dies between writing the file and reloading it
            statement.execute(set + Sql.literal(wanted));
            CLUSTER.lab().kill(decider);
        }
        CLUSTER.lab().start(decider);

        // Then
        named.awaitFollowedAt(primary, address);
    }

    private static String logsOf(String... kinds) {
        Lab lab = CLUSTER.lab();
        StringBuilder logs = new StringBuilder();
        for (String kind : kinds) {
            lab.hosts().stream()
                    .filter(host -> host.startsWith(kind))
                    .flatMap(host -> lab.logs(host).stream())
                    .forEach(log -> logs.append(Commands.run("cat", log.toString())));
        }
        return logs.toString();
    }
}
