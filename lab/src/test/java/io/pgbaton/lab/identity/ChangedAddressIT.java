package io.pgbaton.lab.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests addresses that start pointing to another server without an {@code apply}, and nodes that
 * really move to a new address.
 */
@Tag("long-dns")
class ChangedAddressIT {

    private static final String DOMAIN = ".pgbaton.test";
    private static final String MOVED = "127.0.0.18";

    @RegisterExtension
    static final AdoptedLab CLUSTER =
            new AdoptedLab(builder -> builder.etcd(1).coordinators(1).alertsSoon());

    private final AddressLab addresses = new AddressLab(CLUSTER);

    @BeforeEach
    void awaitIdentities() {
        addresses.awaitAllIdentified();
    }

    /**
     * PgBouncer resolves the name itself, so it must reject the copy even when no configurator is
     * running.
     */
    @Test
    void I16_shouldCommitNothingOnACopyThatThePrimarysNameResolvesTo() throws IOException {
        // Given
        Lab lab = CLUSTER.lab();
        String primary = CLUSTER.topology().primary();
        String address = lab.node(primary).address();
        String name = primary + DOMAIN;
        String byNames =
                addresses
                        .fileWith(primary, address)
                        .replaceAll(
                                "name: (pg[0-9]), host: [0-9.]+", "name: $1, host: $1" + DOMAIN);
        try (HostsFile hosts = new HostsFile(lab);
                LoadClient load = CLUSTER.load();
                StagingCopy copy = new StagingCopy(lab, primary)) {
            hosts.resolve(name, address);
            assertThat(addresses.apply(byNames)).contains("the same running server");
            addresses.awaitIdentified(primary, name, address);
            Await.until(
                    "the pool to use the name",
                    AddressLab.TIMEOUT,
                    () ->
                            Commands.run("cat", lab.pgbouncer().fragment().toString())
                                    .contains(name));
            Await.until(
                    "the standbys to use the name",
                    AddressLab.TIMEOUT,
                    () ->
                            CLUSTER.topology().voters().stream()
                                    .allMatch(voter -> name.equals(upstreamHost(voter))));
            assertThat(load.report(System.nanoTime()).failedStatements()).isZero();
            String untouched = copy.startAsPrimary(StagingCopy.ADDRESS).state();
            List<String> configurators =
                    lab.hosts().stream().filter(host -> host.startsWith("configurator")).toList();
            configurators.forEach(lab::kill);

            // When
            hosts.resolve(name, StagingCopy.ADDRESS);
            Files.writeString(lab.names().poolHosts(), StagingCopy.ADDRESS + " " + name + "\n");
            lab.kill("pgbouncer1");
            lab.start("pgbouncer1");
            String alert = addresses.awaitAlert(AddressLab.UNIDENTIFIED, primary);
            Await.until(
                    "PgBouncer to refuse the copy",
                    AddressLab.TIMEOUT,
                    () ->
                            Commands.run("cat", lab.logs("pgbouncer1").getFirst().toString())
                                    .lines()
                                    .anyMatch(line ->
                                            line.contains(StagingCopy.ADDRESS)
                                                    && line.contains("closing because")));
            hosts.resolve(name, address);
            configurators.forEach(lab::start);

            // Then
            assertThat(alert).contains(name, "DNS");
            CLUSTER.assertWritesGoOn(load, primary);
            assertThat(copy.state()).isEqualTo(untouched);
            assertThat(addresses.toReclone()).isEmpty();
            addresses.awaitResolved(AddressLab.UNIDENTIFIED, primary);
            LabAdoption.reapply(lab, text -> text);
            addresses.awaitAllIdentified();
            Await.until(
                    "the standbys to use the address",
                    AddressLab.TIMEOUT,
                    () ->
                            CLUSTER.topology().voters().stream()
                                    .allMatch(voter -> address.equals(upstreamHost(voter))));
        }
    }

    @Test
    void I16_shouldFailOverWhenACopyTakesTheAddressOfADeadPrimary() {
        // Given
        Lab lab = CLUSTER.lab();
        Topology before = CLUSTER.topology();
        try (LoadClient load = CLUSTER.load();
                StagingCopy copy = new StagingCopy(lab, before.primary())) {
            LabAdoption.cli(lab, "hold", "--reason", "a test");
            lab.kill(before.primary());

            // When
            String untouched = copy.startPromoted(lab.node(before.primary()).address()).state();
            String alert = addresses.awaitAlert(AddressLab.UNIDENTIFIED, before.primary());
            LabAdoption.cli(lab, "release");
            Await.until(
                    "a failover",
                    AddressLab.TIMEOUT,
                    () -> !CLUSTER.topology().primary().equals(before.primary()));
            CLUSTER.awaitWrites(load);
            load.stop();

            // Then
            assertThat(alert).containsAnyOf("on timeline", "in recovery");
            assertThat(copy.state()).isEqualTo(untouched);
            assertThat(addresses.toReclone()).isEmpty();
            try (Connection connection =
                    lab.node(CLUSTER.topology().primary()).connect(Secrets.Role.APP, "orders")) {
                assertThat(load.missingOn(connection)).isZero();
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }
        lab.restart(before.primary());
        Health.await(lab);
    }

    @Test
    void I16_shouldRejectACopyThatStreamsUnderAVotersName() {
        // Given
        String voter = CLUSTER.topology().rule().voters().first();
        try (StagingCopy copy = new StagingCopy(CLUSTER.lab(), voter)) {
            // When
            copy.startStreaming(StagingCopy.ADDRESS);

            // Then
            assertThat(addresses.refusal(addresses.fileWith(voter, StagingCopy.ADDRESS)))
                    .contains("it is another server");
            assertThat(addresses.awaitAlert("duplicate-standby", voter))
                    .contains("application_name " + voter);
        }
        addresses.awaitResolved("duplicate-standby", voter);
    }

    @Test
    void shouldFollowAStandbyThatHasMoved() {
        // Given
        Lab lab = CLUSTER.lab();
        String standby = CLUSTER.topology().rule().voters().first();
        String home = lab.node(standby).address();

        // When: the standby is started at the new address by node prepare
        listenAt(standby, MOVED);
        lab.restart(standby);
        Await.until("the moved standby", AddressLab.TIMEOUT, () -> acceptsConnections(MOVED));
        String moved = addresses.apply(addresses.fileWith(standby, MOVED));

        // Then
        assertThat(moved).contains("started by pgbaton node prepare");
        addresses.awaitIdentified(standby, MOVED, MOVED);

        // When: the standby is started manually at its old address, and streams
        listenAt(standby, home);
        lab.start(standby);
        Health.await(lab);
        String back = addresses.apply(addresses.fileWith(standby, home));

        // Then
        assertThat(back).contains("streaming replication");
        addresses.awaitAllIdentified();
    }

    @Test
    void shouldNeedAnOverrideForAMoveThatCannotBeProved() {
        // Given: a standby back from another address, started manually, and with no upstream
        Lab lab = CLUSTER.lab();
        String standby = CLUSTER.topology().rule().voters().first();
        String file = addresses.fileWith(standby, lab.node(standby).address());
        listenAt(standby, MOVED);
        addresses.apply(
                addresses.fileWith(standby, MOVED),
                "--trust",
                standby,
                "--reason",
                "not running yet");
        lab.restart(standby);
        addresses.awaitIdentified(standby, MOVED, MOVED);
        listenAt(standby, lab.node(standby).address());
        append(standby, "postgresql.auto.conf", "primary_conninfo = ''");
        lab.start(standby);

        // When
        String refusal = addresses.refusal(file);
        addresses.apply(file, "--trust", standby, "--reason", "moved by hand", "--author", "ann");

        // Then
        assertThat(refusal).contains("--trust " + standby);
        addresses.awaitAllIdentified();
        Health.await(lab);
        assertThat(LabAdoption.cli(lab, "history"))
                .containsPattern(standby + " .* ann +moved by hand");
    }

    /** Stops a node, and configures it to listen on the given address after its next start. */
    private static void listenAt(String node, String address) {
        CLUSTER.lab().stop(node);
        append(node, "postgresql.conf", "listen_addresses = '" + address + "'");
    }

    private static void append(String node, String file, String line) {
        Commands.runAsPostgres(
                line + "\n",
                List.of(
                        "tee",
                        "-a",
                        CLUSTER.lab().run().of(node).resolve("data").resolve(file).toString()));
    }

    private static String upstreamHost(String standby) {
        try (Connection connection =
                        CLUSTER.lab().node(standby).connect(Secrets.Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming'")) {
            return row.next() ? row.getString(1) : "";
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean acceptsConnections(String address) {
        try {
            Commands.run(CLUSTER.lab().programs().folder() + "pg_isready", "--host=" + address);
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    /** Replaces /etc/hosts for the lab's processes, which have a mount namespace of their own. */
    private static final class HostsFile implements AutoCloseable {

        private final Path file;
        private final Map<String, String> names = new TreeMap<>();

        HostsFile(Lab lab) throws IOException {
            this.file = Files.writeString(lab.run().folder().resolve("hosts"), "");
            lab.nodes().forEach(node -> names.put(node.name() + DOMAIN, node.address()));
            Commands.run("chmod", "644", file.toString());
            Commands.run("mount", "--bind", file.toString(), "/etc/hosts");
        }

        void resolve(String name, String address) throws IOException {
            names.put(name, address);
            StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
            names.forEach((host, number) -> text.append(number + " " + host + "\n"));
            Files.writeString(file, text);
        }

        @Override
        public void close() {
            Commands.run("umount", "/etc/hosts");
        }
    }
}
