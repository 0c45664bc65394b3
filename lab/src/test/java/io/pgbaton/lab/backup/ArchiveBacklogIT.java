package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a failover while the primary's archiver is behind. */
@Tag("long-backup")
class ArchiveBacklogIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String SLOT =
            "select restart_lsn from pg_replication_slots where slot_name = 'pgbaton_archive'";

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.withoutPools(3).schedulers(1).with(LabPlan.Extra.PGBACKREST));

    @Test
    void shouldLeaveNoGapInTheArchive() throws SQLException {
        // Given: only the slot retains WAL on the standbys
        Lab lab = LAB.lab();
        MarkerRows markerRows = new MarkerRows(lab);
        PostgresServer old = lab.primary().orElseThrow();
        lab.nodes()
                .forEach(node ->
                        node.asSuperuser(
                                "alter system set wal_keep_size = 0;\nalter system set max_slot_wal_keep_size = '10GB';\nselect pg_reload_conf();"));
        markerRows.create();
        LabAdoption.cli(lab, "backup", "now");
        lab.nodes()
                .forEach(node ->
                        await().atMost(TIMEOUT).until(() -> position(node, SLOT).isPresent()));
        old.asSuperuser("alter system set archive_command = 'false';\nselect pg_reload_conf();");
        for (int i = 0; i < 20; i++) {
            markerRows.commit("row " + i);
            old.asSuperuser("select pg_switch_wal();\ncheckpoint;");
        }
        Lsn end = position(old, "select pg_current_wal_lsn()").orElseThrow();
        for (PostgresServer node : lab.nodes()) {
            await().atMost(TIMEOUT)
                    .until(() ->
                            position(node, "select pg_last_wal_replay_lsn()")
                                    .orElse(end)
                                    .atLeast(end));
            node.asSuperuser("checkpoint;");
        }

        // When
        lab.kill(old.name());
        markerRows.await("row 0");

        // Then
        LabAdoption.cli(lab, "restore", "--to", markerRows.folder().toString(), "--latest");
        assertThat(markerRows.restored()).hasSize(20);
        lab.restart(old.name());
        Health.await(lab);
        lab.nodes()
                .forEach(node ->
                        await().atMost(TIMEOUT)
                                .until(() ->
                                        position(node, SLOT)
                                                .filter(kept -> kept.atLeast(end))
                                                .isPresent()));
        LabAdoption.reapply(lab, file -> file.replace(lab.repository().section(), ""));
        lab.nodes()
                .forEach(node ->
                        await().atMost(TIMEOUT).until(() -> position(node, SLOT).isEmpty()));
    }

    private static Optional<Lsn> position(PostgresServer node, String query) throws SQLException {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return Optional.ofNullable(row.next() ? row.getString(1) : null).map(Lsn::parse);
        }
    }
}
