package io.pgbaton.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.events.RecoveryStarted;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SmallDisk;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Provokes each verdict other than a dead primary on real servers. Checks that an event and {@code
 * status} report it by name, and that pgbaton acts as docs/design/failover.md specifies.
 */
@Tag("long-detection")
class VerdictIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String DECIDER = "coordinator-1";

    /**
     * The free space left on a full disk: less than the heartbeat's check requires, but enough for
     * a few minutes of WAL when idle.
     */
    private static final long ROOM_AT_REST = 512 << 10;

    private static final Map<String, SmallDisk> DISKS = new HashMap<>();
    private static Lab lab;
    private static EtcdJsonClient etcd;
    private PgbatonReports reports;
    private Topology before;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().withoutPools(3).start();
        etcd = new EtcdJsonClient(lab);
        lab.nodes().forEach(VerdictIT::moveToSmallDisk);
        LabAdoption.adopt(lab, "0s");
    }

    /**
     * Moves a node to a small disk. WAL segments are preallocated, so that it is not the WAL that
     * runs out of space.
     */
    private static void moveToSmallDisk(PostgresServer node) {
        node.asSuperuser("alter system set wal_init_zero = on;");
        DISKS.put(node.name(), SmallDisk.under(lab, node.name()));
    }

    @AfterAll
    static void stopLab() {
        lab.close();
    }

    @BeforeEach
    void awaitWhole() {
        Health.await(lab);
        reports = new PgbatonReports(lab);
        reports.awaitHealthy();
        before = topology();
    }

    @AfterEach
    void closeWitness() {
        reports.close();
    }

    @Test
    void shouldAlertAnOperatorWhenThePrimarysDiskIsFull() {
        // Given
        String primary = before.primary();

        // When
        DISKS.get(primary).fill(ROOM_AT_REST);

        // Then
        reports.awaitVerdict("disk-full", primary);
        reports.awaitAlert("disk-full", primary);

        // When
        DISKS.get(primary).free();

        // Then
        reports.awaitHealthy();
        reports.awaitResolved("disk-full", primary);
        assertThat(topology()).isEqualTo(before);
    }

    @Test
    void shouldAlertAnOperatorWhenThePrimaryAcceptsNoWrites() {
        // Given
        PostgresServer primary = lab.node(before.primary());

        // When
        primary.asSuperuser(
                "alter system set default_transaction_read_only = on; select pg_reload_conf();");

        // Then
        reports.awaitVerdict("read-only", primary.name());
        reports.awaitAlert("read-only", primary.name());

        // When
        primary.asSuperuser(
                "alter system reset default_transaction_read_only; select pg_reload_conf();");

        // Then
        reports.awaitHealthy();
        reports.awaitResolved("read-only", primary.name());
        assertThat(topology()).isEqualTo(before);
    }

    /** Existing sessions still get responses, but no write reaches a standby. */
    @Test
    void shouldReplaceAStuckPrimaryOnceTheHoldEnds() {
        // Given
        String primary = before.primary();
        LabAdoption.cli(lab, "hold", "--reason", "VerdictIT looks at it first");
        HungServer hung = new HungServer(lab, lab.node(primary));

        // When
        hung.hang();

        // Then
        reports.awaitVerdict("stuck", primary);
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(etcd.get(Key.refusal(LabClusterFile.CLUSTER)))
                                .map(Refusal::veto)
                                .hasValue("on-hold"));
        assertThat(topology()).isEqualTo(before);

        // When
        LabAdoption.cli(lab, "release");

        // Then
        awaitAnotherPrimaryThan(primary);
        assertThat(reports.events())
                .anyMatch(event ->
                        event instanceof RecoveryStarted started
                                && started.reason().startsWith("stuck: "));

        // When
        hung.resume();

        // Then
        awaitOneWritable();
        Health.await(lab);
    }

    /**
     * The postmaster hangs (STOP), or waits for its last client in a smart shutdown (TERM).
     * Existing sessions work, but no new ones are accepted.
     */
    @ParameterizedTest
    @ValueSource(strings = {"STOP", "TERM"})
    void shouldReplaceAPrimaryThatAcceptsNoNewConnections(String signal) throws SQLException {
        // Given
        String old = before.primary();
        declare("mode: automatic", "mode: automatic, noLogins: 10s");
        try (Connection client = lab.node(old).connect(Role.APP, "orders")) {
            assertThat(client.isValid(1)).isTrue();

            // When
            lab.signal(old, signal);

            // Then
            reports.awaitVerdict("no-logins", old);
            reports.awaitAlert("no-logins", old);
            awaitAnotherPrimaryThan(old);
        } finally {
            lab.kill(old);
            lab.restart(old);
            declareAsUsual();
        }
        reports.awaitResolved("no-logins", old);
        Health.await(lab);
    }

    /** The voters can still stream, and without {@code global} they can even reconnect. */
    @ParameterizedTest
    @ValueSource(strings = {"base global", "base"})
    void shouldReplaceAPrimaryThatCannotOpenItsFiles(String directories) {
        // Given
        String old = before.primary();
        String chmod = "cd %s/data && chmod -R %%s %s".formatted(lab.run().of(old), directories);
        try {
            // When
            Commands.run("sh", "-c", chmod.formatted("a-rw"));

            // Then
            awaitAnotherPrimaryThan(old);
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(reports.events())
                                    .anyMatch(event ->
                                            event instanceof RecoveryStarted started
                                                    && started.reason().startsWith("no-logins: ")));
        } finally {
            lab.kill(old);
            Commands.run("sh", "-c", chmod.formatted("u+rw"));
            lab.restart(old);
        }
        Health.await(lab);
    }

    @Test
    void shouldFenceAnOldPrimaryThatComesBackAsAZombie() {
        // Given
        String old = before.primary();
        lab.freeze(old);
        awaitAnotherPrimaryThan(old);
        lab.cutBetween(DECIDER, old);

        // When
        lab.thaw(old);

        // Then
        reports.awaitVerdict("zombie", topology().primary());

        // When
        lab.healBetween(DECIDER, old);

        // Then
        reports.awaitAlert("stray-primary", old);
        reports.awaitHealthy();
        awaitOneWritable();
        Health.await(lab);
    }

    @Test
    void shouldFenceANodeThatIsPromotedOutsidePgbaton() {
        // Given
        String second = before.rule().voters().first();
        lab.cutBetween(DECIDER, second);

        // When
        lab.node(second).asSuperuser("select pg_promote();");

        // Then
        reports.awaitVerdict("split-brain", before.primary());

        // When
        lab.healBetween(DECIDER, second);

        // Then
        reports.awaitAlert("stray-primary", second);
        reports.awaitHealthy();
        awaitOneWritable();
        assertThat(topology().primary()).isEqualTo(before.primary());
        assertThat(topology().epoch()).isEqualTo(before.epoch());
        Health.await(lab);
    }

    @Test
    void shouldReplaceAPrimaryThatAcceptsNoWritesIfConfiguredTo() {
        // Given
        String old = before.primary();
        declare("mode: automatic", "mode: automatic, onReadOnly: switchover");
        try {
            // When
            lab.node(old)
                    .asSuperuser(
                            "alter system set default_transaction_read_only = on;"
                                    + " select pg_reload_conf();");

            // Then
            reports.awaitAlert("read-only", old);
            awaitAnotherPrimaryThan(old);
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(etcd.get(Key.switchover(LabClusterFile.CLUSTER)))
                                    .hasValueSatisfying(asked -> {
                                        assertThat(asked.because()).isEqualTo("read-only");
                                        assertThat(asked.state())
                                                .isEqualTo(SwitchoverRequest.State.DONE);
                                    }));
            reports.awaitResolved("read-only", old);
            reports.awaitHealthy();
            awaitOneWritable();
            Health.await(lab);
        } finally {
            declareAsUsual();
        }
    }

    /** The unreachable voter may have the only copy of an acknowledged commit. */
    @Test
    void shouldReportWhyNoStandbyIsPromotedWhenAVoterFailedBeforeThePrimary() {
        // Given: a long shrinkAfter, so that a primary that returns first does not drop the voter
        declare("shrinkAfter: 10s", "shrinkAfter: 5m");
        String primary = before.primary();
        String voter = before.rule().voters().first();
        lab.kill(voter);

        // When
        lab.kill(primary);

        // Then
        reports.awaitVerdict("inconclusive", primary);
        reports.awaitRefusal("too-few-reachable", Map.of(voter, "is unreachable"));
        assertThat(topology()).isEqualTo(before);

        // When
        lab.start(primary);
        lab.start(voter);

        // Then
        reports.awaitHealthy();
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(etcd.get(Key.refusal(LabClusterFile.CLUSTER))).isEmpty());
        assertThat(topology()).isEqualTo(before);
        declareAsUsual();
    }

    /** Applies the lab's cluster file with one piece of text replaced. */
    private static void declare(String usual, String instead) {
        Path file = lab.run().folder().resolve("policy.yaml");
        try {
            String text = Files.readString(clusterFile());
            assertThat(text).containsOnlyOnce(usual);
            Files.writeString(file, text.replace(usual, instead));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        apply(file);
    }

    private static void declareAsUsual() {
        apply(clusterFile());
    }

    private static void apply(Path file) {
        LabAdoption.cli(lab, "apply", "-f", file.toString());
    }

    private static Path clusterFile() {
        return lab.run().folder().resolve("cluster.yaml");
    }

    private static void awaitAnotherPrimaryThan(String old) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(topology().primary()).isNotEqualTo(old));
    }

    private static void awaitOneWritable() {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(new ClusterInspector(lab.nodes()).writable())
                                .containsExactly(lab.node(topology().primary())));
    }

    private static Topology topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }
}
