package io.pgbaton.lab.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ClusterSpec.Engine;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabMigration;
import io.pgbaton.lab.cluster.LabPools;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.AgentScript;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.lab.server.ServiceKind;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.Migration.Phase;
import io.pgbaton.operations.migration.MigrationRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A Patroni cluster behind PgBouncer, with the actions and observations that migration tests need.
 */
final class MigrationLab {

    private static final String CLUSTER = LabClusterFile.CLUSTER;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    final Lab lab =
            Lab.builder()
                    .withoutPools(3)
                    .coordinators(2)
                    .pgbouncer(true)
                    .configurators(2)
                    .with(Extra.PATRONI)
                    .start();
    final LabMigration commands = new LabMigration(lab);
    final AgentScript agents = new AgentScript(lab.run());
    final EtcdJsonClient etcd = new EtcdJsonClient(lab);

    String primary() {
        return topology().primary();
    }

    Topology topology() {
        return etcd.get(Key.topology(CLUSTER)).orElseThrow();
    }

    List<String> writable() {
        return new ClusterInspector(lab.nodes())
                .writable().stream().map(PostgresServer::name).toList();
    }

    /** Removes the commands that stop and start the agents from the cluster file. */
    void withoutAgentCommands() {
        LabAdoption.reapply(lab, text -> text.replace(agents.entries(), ""));
    }

    /**
     * Requests a migration without the delay of starting the command, and waits until it is
     * accepted.
     */
    void request(Engine target) {
        String file = etcd.get(Migration.key(CLUSTER)).orElseThrow().fileOf(target);
        etcd.put(
                MigrationRequest.key(CLUSTER),
                new MigrationRequest(
                        UUID.randomUUID().toString(),
                        "a test",
                        Instant.now(),
                        target,
                        file,
                        false,
                        null));
        await("a response", () -> report().isPresent());
        assertThat(report().orElseThrow().blockers()).isEmpty();
    }

    private Optional<MigrationRequest.Report> report() {
        return etcd.get(MigrationRequest.key(CLUSTER)).map(MigrationRequest::report);
    }

    Migration awaitMigration(Predicate<Migration> condition) {
        await(
                "the migration to advance",
                () -> etcd.get(Migration.key(CLUSTER)).filter(condition).isPresent());
        return etcd.get(Migration.key(CLUSTER)).orElseThrow();
    }

    /** Waits until the migration has reached or passed a phase. */
    void awaitPhase(Phase phase) {
        awaitMigration(now ->
                now.target() == Engine.PATRONI
                        ? now.phase().compareTo(phase) <= 0
                        : now.phase().compareTo(phase) >= 0);
    }

    void awaitAlert(String name, String text) {
        await(
                "the alert " + name,
                () -> alert(name).filter(alert -> alert.text().contains(text)).isPresent());
    }

    Optional<FiringAlert> alert(String name) {
        return etcd.get(Key.alert(CLUSTER, name, CLUSTER));
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(
                () ->
                        what
                                + "; migration: "
                                + etcd.get(Migration.key(CLUSTER))
                                        .map(now -> now.phase() + ", " + now.status()),
                TIMEOUT,
                Duration.ofMillis(50),
                condition);
    }

    /** Kills the decider, and returns its host. */
    String killDecider() {
        await("a decider", () -> etcd.get(Key.decider(CLUSTER)).isPresent());
        String id = etcd.get(Key.decider(CLUSTER)).orElseThrow().id();
        String host =
                lab.hosts().contains(id) ? id : ServiceKind.FAILOVER_COORDINATOR.serverName(id);
        lab.kill(host);
        return host;
    }

    /** Runs etcdctl on one of Patroni's keys. */
    String patroniKey(String verb, String key, String... more) {
        return Commands.run(
                Stream.concat(
                                Stream.of(
                                        "etcdctl",
                                        "--endpoints=" + lab.etcdEndpoints(),
                                        verb,
                                        "/service/orders/" + key),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    /**
     * Sets {@code synchronous_mode}, and waits until the primary has a matching {@code
     * synchronous_standby_names}.
     */
    void synchronousMode(String mode, String pattern) {
        Commands.run(
                "patronictl",
                "-c",
                lab.run().of(primary()).resolve("patroni.yml").toString(),
                "edit-config",
                "--force",
                "--quiet",
                "--set",
                "synchronous_mode=" + mode);
        await(
                "synchronous_mode " + mode,
                () ->
                        standbyNames().matches(pattern)
                                && topology().rule().synchronous() != pattern.isEmpty());
    }

    String standbyNames() {
        return query(lab.node(primary()), "show synchronous_standby_names");
    }

    String log(String node) {
        try {
            return Files.readString(lab.run().log(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> onAllNodes(String sql) {
        return lab.nodes().stream().map(node -> query(node, sql)).toList();
    }

    private static String query(PostgresServer node, String sql) {
        try (Connection connection = node.connect(Role.MONITOR, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new AssertionError(node.name() + ": " + sql, e);
        }
    }

    /**
     * Runs an action while clients write, and asserts that no statement fails and no server
     * restarts.
     */
    void withoutDisruption(Runnable action) {
        List<String> starts = onAllNodes("select pg_postmaster_start_time()");
        LoadReport report =
                withoutLoss(() -> {
                    action.run();
                    LabPools.awaitSettled(lab);
                });
        assertThat(report.hasNoErrors()).as("%s", report).isTrue();
        assertThat(onAllNodes("select pg_postmaster_start_time()")).isEqualTo(starts);
    }

    /**
     * Runs an action while clients write, and asserts that one primary then accepts writes and has
     * every acknowledged commit.
     */
    LoadReport withoutLoss(Runnable action) {
        try (LoadClient load =
                LoadClient.start(() -> lab.pgbouncer().connect(new Properties()), 4, 100)) {
            awaitWrites(load);
            long began = System.nanoTime();
            action.run();
            awaitWrites(load);
            LoadReport report = load.report(began);
            load.stop();
            assertThat(writable()).containsExactly(primary());
            try (Connection connection = lab.node(primary()).connect(Role.APP, "orders")) {
                assertThat(load.missingOn(connection)).isZero();
            }
            return report;
        } catch (SQLException e) {
            throw new AssertionError("cannot read the clients' rows", e);
        }
    }

    private void awaitWrites(LoadClient load) {
        long enough = load.acknowledgedCount() + 50;
        await("the clients to write", () -> load.acknowledgedCount() >= enough);
    }

    /** Kills the primary's host, asserts that it is replaced without loss, and returns its name. */
    String failOver() {
        String old = primary();
        withoutLoss(() -> lab.kill(old));
        assertThat(primary()).isNotEqualTo(old);
        return old;
    }
}
