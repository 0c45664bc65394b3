package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the alerts for a primary that rejects the application's logins through the pool, while it
 * still accepts pgbaton's own.
 */
@Tag("long-failover")
class RefusedApplicationIT {

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private static final ReadinessView VIEW = new ReadinessView(CLUSTER);

    private static final String END_SESSIONS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'";

    @Test
    void shouldRaiseAnAlertThatNamesTheRoleAndTheCause() {
        // Given
        assertThat(served()).isTrue();
        PostgresServer primary = VIEW.primary();
        String file = VIEW.data(primary.name(), "pg_hba.conf");

        // When
        Commands.run("sed", "-i.before", "1 i host all app all reject", file);

        // Then
        try {
            primary.asSuperuser("SELECT pg_reload_conf();" + END_SESSIONS);
            VIEW.awaitAlert(
                    "refuses new logins of role app to database orders through pool rw, because pg_hba.conf");

            primary.asSuperuser("ALTER ROLE app NOLOGIN");
            VIEW.awaitAlert("because the role is NOLOGIN");
        } finally {
            Commands.run("mv", file + ".before", file);
            primary.asSuperuser("SELECT pg_reload_conf(); ALTER ROLE app LOGIN");
        }
        VIEW.awaitNoAlert();
        Await.until(
                "the application to be served",
                ReadinessView.TIMEOUT,
                RefusedApplicationIT::served);
    }

    /**
     * The catalogs that pgbaton may read do not reveal an outdated password; only the pool's failed
     * logins do.
     */
    @Test
    void shouldRaiseAnAlertWhenThePoolHasAnOldPassword() {
        // Given
        assertThat(served()).isTrue();

        // When
        VIEW.primary().asSuperuser("ALTER ROLE app PASSWORD 'changed';" + END_SESSIONS);

        // Then
        try {
            Await.until(
                    "the alert pool-shut",
                    ReadinessView.TIMEOUT,
                    () -> !served() && poolShut().contains("logins as app"));
        } finally {
            VIEW.primary().setPasswords();
        }
        Await.until(
                "the end of the alert",
                ReadinessView.TIMEOUT,
                () -> served() && poolShut().isEmpty());
    }

    private static String poolShut() {
        return CLUSTER.etcd()
                .get(Key.alert(LabClusterFile.CLUSTER, "pool-shut", "rw"))
                .map(FiringAlert::text)
                .orElse("");
    }

    private static boolean served() {
        try (Connection connection = CLUSTER.lab().pgbouncer().connect(new Properties());
                Statement statement = connection.createStatement()) {
            return statement.execute("SELECT 1");
        } catch (SQLException e) {
            return false;
        }
    }
}
