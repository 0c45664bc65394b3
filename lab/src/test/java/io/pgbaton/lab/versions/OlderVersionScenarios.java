package io.pgbaton.lab.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.OtherMajor;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Takes a cluster of an older PostgreSQL version through a failover, a rewind, a switchover, a
 * restore and a major upgrade.
 */
@Tag("long-versions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OlderVersionScenarios {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final AdoptedLab cluster;
    private final int target;
    private final boolean switchback;

    OlderVersionScenarios(AdoptedLab cluster, int target, boolean switchback) {
        this.cluster = cluster;
        this.target = target;
        this.switchback = switchback;
    }

    static LabBuilder onVersion(LabBuilder builder, int version) {
        assumeTrue(
                PostgresPrograms.isInstalled(version), "this machine has no PostgreSQL " + version);
        return builder.postgres(version)
                .etcd(1)
                .kafka(false)
                .coordinators(1)
                .configurators(1)
                .schedulers(1)
                .with(LabPlan.Extra.PGBACKREST);
    }

    /** The dirty buffers make the checkpoint that follows the promotion last for minutes. */
    @Test
    @Order(1)
    void T16_shouldRewindADivergedPrimaryBeforeItsSuccessorsFirstCheckpointHasEnded() {
        // Given
        Lab lab = cluster.lab();
        cli("backup", "now");
        Topology before = cluster.topology();
        String old = before.primary();
        sql(
                old,
                "create table filler (id int primary key); insert into filler select generate_series(1, 200000)");
        before.rule().voters().forEach(standby -> lab.blockReplication(standby, old));
        sql(old, "set synchronous_commit = local; insert into filler values (-1)");

        // When
        lab.cut(old);
        lab.kill(old);
        Await.until("a new primary", TIMEOUT, () -> !cluster.topology().primary().equals(old));
        lab.healAll();
        Topology after = cluster.topology();
        lab.restart(old);
        Health.await(lab);
        // Also start the host's pgBackRest server.
        lab.start(old);

        // Then
        assertThat(cluster.etcd().get(Key.rejoin(LabClusterFile.CLUSTER, after.epoch(), old)))
                .map(Rejoin::how)
                .contains(Rejoin.How.REWOUND);
        assertThat(sql(old, "select min(id), count(*) from filler")).isEqualTo("1|200000");
        sql(after.primary(), "drop table filler");
    }

    @Test
    @Order(2)
    void shouldSwitchOverWithoutAFailedStatement() {
        String next = cluster.topology().rule().voters().first();
        try (LoadClient load = cluster.load()) {
            runUnderLoad(load, "switchover", "--to", next);
            cluster.assertWritesGoOn(load, next);
        }
    }

    @Test
    @Order(3)
    void shouldRestoreToAPointInTime() {
        MarkerRows rows = new MarkerRows(cluster.lab());
        rows.create();
        cli("backup", "now", "--incremental");
        rows.commit("before");
        Instant between = Instant.now();
        rows.commit("after");

        cli("restore", "--to", rows.folder().toString(), "--time", between.toString());

        assertThat(rows.restored()).containsExactly("before");
    }

    @Test
    @Order(4)
    void shouldSetAParameter() {
        LabAdoption.reapply(cluster.lab(), file -> file + "  parameters: { work_mem: 7MB }\n");

        for (PostgresServer node : cluster.lab().nodes()) {
            Await.until(
                    "work_mem on " + node.name(),
                    TIMEOUT,
                    () -> sql(node.name(), "show work_mem").equals("7MB"));
        }
    }

    @Test
    @Order(5)
    void shouldUpgradeUnderLoad() throws SQLException {
        // Given
        assumeTrue(
                PostgresPrograms.isInstalled(target), "this machine has no PostgreSQL " + target);
        String old = cluster.topology().primary();
        String checksums = cluster.lab().plan().has(LabPlan.Extra.NO_CHECKSUMS) ? "off" : "on";
        cluster.lab().nodes().forEach(node -> new OtherMajor(node, target).configure());
        sql(old, "create table price (id int primary key)");
        cluster.lab().node(old).asSuperuser(cli("major-upgrade", "grants"));
        assertThat(cli("major-upgrade", "start", "--to=" + target, "--dry-run"))
                .contains(switchback ? "is possible until" : "one-way");

        try (LoadClient load = cluster.load()) {
            // When
            cluster.awaitWrites(load);
            cli("major-upgrade", "start", "--to=" + target);
            String next =
                    cluster.etcd()
                            .get(Key.majorUpgrade(LabClusterFile.CLUSTER))
                            .orElseThrow()
                            .first();
            // From version 17 on, ALL includes MAINTAIN, which must not count as a difference.
            for (String primary : List.of(next, old)) {
                sql(
                        primary,
                        "set default_transaction_read_only = off; set synchronous_commit = local; grant all on price to app; alter table price add note text");
            }
            runUnderLoad(load, "major-upgrade", "switchover");

            // Then
            assertThat(cluster.topology().primary()).isEqualTo(next);
            assertThat(sql(next, "show server_version_num")).startsWith(target + "00");
            assertThat(sql(next, "show data_checksums")).isEqualTo(checksums);
            assertThat(
                            sql(
                                    next,
                                    "select pg_has_role(oid, 'pg_use_reserved_connections', 'usage'), rolconfig @> '{event_triggers=off}' from pg_roles where rolname = 'pgbaton'"))
                    .isEqualTo("t|t");
            if (switchback) {
                runUnderLoad(load, "major-upgrade", "switchback");
                assertThat(cluster.topology().primary()).isEqualTo(old);
                cli("major-upgrade", "cancel");
            } else {
                assertThatThrownBy(() -> cli("major-upgrade", "switchback"))
                        .hasMessageContaining("one-way");
                assertThat(
                                sql(
                                        next,
                                        "select count(*) from pg_replication_slots where slot_type = 'logical'"))
                        .isEqualTo("0");
                cli("major-upgrade", "finish", "--confirm", LabClusterFile.CLUSTER);
            }
            load.stop();
            try (Connection client = cluster.lab().pgbouncer().connect(new Properties())) {
                assertThat(load.missingOn(client)).isZero();
            }
        }
    }

    private void runUnderLoad(LoadClient load, String... command) {
        cluster.awaitWrites(load);
        long began = System.nanoTime();
        cli(command);
        cluster.awaitWrites(load);
        LoadReport report = load.report(began);
        assertThat(report.hasNoErrors()).as(report.sentence()).isTrue();
    }

    private String cli(String... command) {
        return LabAdoption.cli(cluster.lab(), command);
    }

    /** Runs statements as the superuser on a server of either version. */
    private String sql(String node, String statements) {
        String sockets = cluster.lab().run().of(node).resolve("sockets").toString();
        String port = node.endsWith("-" + target) ? "5433" : "5432";
        return Commands.runAsPostgres(
                        statements,
                        List.of(
                                "psql",
                                "-XqAtv",
                                "ON_ERROR_STOP=1",
                                "-h",
                                sockets,
                                "-p",
                                port,
                                "orders"))
                .strip();
    }
}
