package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that pgbaton detects changes that would make the replication role's next login fail.
 * Existing replication connections survive such changes and hide them.
 */
class ReplicationLoginIT {

    private static final String ROLE = Role.REPLICATION.user();

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private static final ReadinessView VIEW = new ReadinessView(CLUSTER);

    private final Secrets secrets = new Secrets(CLUSTER.lab().run());

    @AfterEach
    void restoreTheLogin() throws IOException {
        passFile("*", secrets.password(Role.REPLICATION));
        Commands.run("chmod", "600", secrets.passFile().toString());
        VIEW.awaitNoAlert();
    }

    @Test
    void shouldNameAChangedPasswordBeforeAndDuringAFailover() throws IOException, SQLException {
        // Given
        String old = CLUSTER.topology().primary();
        String streams = streams();

        // When
        VIEW.primary().asSuperuser("ALTER ROLE " + ROLE + " PASSWORD 'changed'");

        // Then
        try {
            assertThat(VIEW.refusal(VIEW.standbys().getFirst()))
                    .contains("replication role " + ROLE, "password authentication failed");
            VIEW.awaitAlert("cannot log in to this node as the replication role " + ROLE);
            Await.until(
                    "a status without a promise",
                    ReadinessView.TIMEOUT,
                    () -> !VIEW.status().contains("takes over"));
            assertThat(streams()).isEqualTo(streams);

            CLUSTER.lab().kill(old);
            Await.until(
                    "a refusal with the cause",
                    ReadinessView.TIMEOUT,
                    () -> refusal().contains("password authentication failed"));
            assertThat(refusal()).contains(secrets.passFile().toString());
        } finally {
            passFile("*", "changed");
        }
        Await.until(
                "another primary",
                ReadinessView.TIMEOUT,
                () -> !CLUSTER.topology().primary().equals(old));
        VIEW.primary().setPasswords();
        passFile("*", secrets.password(Role.REPLICATION));
        CLUSTER.lab().restart(old);
        Health.await(CLUSTER.lab());
    }

    @Test
    @Tag("long-failover")
    void shouldRefuseASwitchoverThatThePasswordFileDoesNotCover() throws IOException {
        // Given
        String to = VIEW.standbys().getFirst();

        // When, Then
        passFile(VIEW.primary().address(), secrets.password(Role.REPLICATION));
        assertThat(VIEW.refusal(to))
                .contains("no password supplied", "a line that matches every node");

        passFile("*", secrets.password(Role.REPLICATION));
        Commands.run("chmod", "644", secrets.passFile().toString());
        assertThat(VIEW.refusal(to)).contains("no password supplied", "mode 0600");
    }

    @Test
    @Tag("long-failover")
    void shouldRefuseASwitchoverToANodeThatAnotherCannotReach() {
        // Given
        String to = VIEW.standbys().getFirst();
        String other = VIEW.standbys().getLast();

        // When
        CLUSTER.lab().cutBetween(other, to);

        // Then
        try {
            assertThat(VIEW.refusal(to))
                    .contains(other + " cannot log in to this node", "no response");
        } finally {
            CLUSTER.lab().healAll();
        }
    }

    /** Simulates a cluster that was set up with the grants.sql of an earlier release. */
    @Test
    @Tag("long-failover")
    void shouldReportTheLoginAsUntestedWithoutTheTestFunction() {
        // When
        VIEW.primary()
                .asSuperuser("ALTER FUNCTION pgbaton.test_replication_login RENAME TO hidden");

        // Then
        try {
            assertThat(VIEW.dryRun(VIEW.standbys().getFirst()))
                    .contains("not known", "grants.sql has not been run");
            Await.until(
                    "a status that says so",
                    ReadinessView.TIMEOUT,
                    () -> VIEW.status().contains("that is untested"));
            VIEW.awaitNoAlert();
        } finally {
            VIEW.primary()
                    .asSuperuser("ALTER FUNCTION pgbaton.hidden RENAME TO test_replication_login");
        }
    }

    @Test
    void shouldLetTheControlRoleTestOnlyAReplicationRole() throws SQLException {
        // Given
        String call =
                "SELECT pgbaton.test_replication_login('%s', 'host="
                        + VIEW.primary().address()
                        + " dbname=postgres %s')";

        // Then
        assertThatThrownBy(() -> ask(call.formatted("postgres", "")))
                .hasMessageContaining("not a replication role");
        assertThat(ask(call.formatted(ROLE, "user=app password="))).contains('"' + ROLE + '"');
    }

    private void passFile(String host, String password) throws IOException {
        Files.writeString(secrets.passFile(), "%s:*:*:%s:%s\n".formatted(host, ROLE, password));
    }

    private static String refusal() {
        return CLUSTER.etcd()
                .get(Key.refusal(LabClusterFile.CLUSTER))
                .map(Refusal::reason)
                .orElse("");
    }

    /** Returns the process IDs of the primary's WAL senders. */
    private static String streams() throws SQLException {
        return ask(
                "SELECT array_agg(pid ORDER BY pid) FROM pg_stat_replication WHERE state = 'streaming'");
    }

    private static String ask(String sql) throws SQLException {
        try (Connection connection = VIEW.primary().connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
