package io.pgbaton.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests planned site switchovers with production settings, while pgbench runs at full speed. */
@Tag("long-sites")
class BusySitesIT {

    @RegisterExtension
    private static final SitesLab SITES =
            new SitesLab(Lab.builder().twoSites(20).busy().schedulers(2));

    /**
     * The suspended checkpointer stands for checkpoints that take longer than the switchover waits,
     * both before it and during the old primary's shutdown.
     */
    @Test
    void shouldSwitchSitesWithoutAFailedStatementOrABaseBackup() throws SQLException {
        // Given
        BusyLoad.prepare(SITES.lab());
        try (BusyLoad load = BusyLoad.start(SITES.lab())) {

            // When, Then
            SITES.assertMovesTo(Site.B);
            SITES.assertMovesTo(Site.A);
            PostgresServer old = SITES.lab().node(SITES.cluster().topology(Site.A).primary());
            try (StoppedProcess _ = StoppedProcess.of(checkpointer(old))) {
                SITES.cluster().cli(Site.B, "site", "take");
            }
            assertThat(SITES.cluster().awaitWhole().primary()).isIn(Site.B.nodes());
            assertThat(SITES.recloned()).isEmpty();
            assertThat(load.result().abortedClients()).isZero();
        }
    }

    private static long checkpointer(PostgresServer node) throws SQLException {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "select pid from pg_stat_activity where backend_type = 'checkpointer'")) {
            row.next();
            return row.getLong(1);
        }
    }
}
