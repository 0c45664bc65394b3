package io.pgbaton.lab.operations;

import static io.pgbaton.lab.cluster.LabClusterFile.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RemovalMarker;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code pgbaton cluster remove}, and the adoption that follows it, on real servers. */
@Tag("long-maintenance")
class ClusterRemovalIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.etcd(1)
                            .coordinators(2)
                            .configurators(1)
                            .schedulers(1)
                            .with(LabPlan.Extra.PGBACKREST));

    private final Lab lab = LAB.lab();
    private final List<String> nodes = lab.nodes().stream().map(PostgresServer::name).toList();

    @Test
    void shouldRunWithoutEtcdAfterTheRemovalAndFailOverAfterAnotherAdoption() {
        // Given: an epoch after the first, which a plain adoption would refuse
        LabAdoption.cli(lab, "switchover");
        Health.await(lab);
        String primary = LAB.topology().primary();
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .until(() -> remove("--dry-run").contains("would be removed"));

        try (LoadClient load = LAB.load()) {
            LAB.awaitWrites(load);

            // When
            assertThat(remove("--confirm", CLUSTER)).contains("now start without etcd");

            // Then
            LAB.awaitWrites(load);
            assertThat(
                            List.of(
                                    Key.clusterPrefix(CLUSTER),
                                    Key.poolsPrefix(CLUSTER),
                                    Key.pausesPrefix(CLUSTER),
                                    Key.alertsPrefix(CLUSTER),
                                    BackupKeys.prefix(CLUSTER)))
                    .allSatisfy(
                            prefix -> assertThat(LAB.etcd().below(prefix, Object.class)).isEmpty());
            assertThat(nodes).allMatch(this::isReleased);

            // When: etcd is stopped, and the standbys restart
            lab.plan().etcdNames().forEach(lab::stop);
            nodes.stream()
                    .filter(node -> !node.equals(primary))
                    .forEach(node -> restart(node, primary));

            // Then
            LAB.assertWritesGoOn(load, primary);
            assertThat(load.report(System.nanoTime()).errors()).isEmpty();
        }

        // When
        restart(primary, primary);

        // Then
        try (LoadClient load = LAB.load()) {
            LAB.awaitWrites(load);
            assertThat(LAB.writable()).containsExactly(primary);
            String segment = query(primary, "select pg_walfile_name(pg_switch_wal())");
            awaitTrue(
                    primary, "select last_archived_wal >= '" + segment + "' from pg_stat_archiver");

            // When
            lab.plan().etcdNames().forEach(lab::start);
            LabAdoption.reapply(lab, yaml -> yaml);
            Health.await(lab);

            // Then
            assertThat(nodes).noneMatch(this::isReleased);

            // When
            lab.kill(primary);

            // Then
            await().atMost(TIMEOUT).until(() -> !LAB.topology().primary().equals(primary));
            LAB.assertWritesGoOn(load, LAB.topology().primary());
        }
    }

    private String remove(String... options) {
        List<String> command = new ArrayList<>(List.of("cluster", "remove", "--reason=test"));
        command.addAll(List.of(options));
        return LabAdoption.cli(lab, command.toArray(String[]::new));
    }

    /** Restarts a node through {@code node prepare}, and waits until both standbys stream. */
    private void restart(String node, String primary) {
        String started = query(node, "select pg_postmaster_start_time()");
        Commands.run(lab.restartScript().path().toString(), node);
        awaitTrue(node, "select pg_postmaster_start_time() > '" + started + "'");
        awaitTrue(
                primary, "select count(*) = 2 from pg_stat_replication where state = 'streaming'");
    }

    private boolean isReleased(String node) {
        return RemovalMarker.ifValid(
                        fileSetting(node, RemovalMarker.SETTING),
                        Promise.parse(fileSetting(node, Promise.SETTING)))
                .isPresent();
    }

    private String fileSetting(String node, String name) {
        return query(node, "select max(setting) from pg_file_settings where name = '" + name + "'");
    }

    private void awaitTrue(String node, String sql) {
        await().atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> assertThat(query(node, sql)).as(sql).isEqualTo("t"));
    }

    private String query(String node, String sql) {
        return ControlQuery.value(lab.node(node), sql);
    }
}
