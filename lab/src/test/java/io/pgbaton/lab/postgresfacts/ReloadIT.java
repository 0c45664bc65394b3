package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Verifies how existing sessions are affected by settings that were written to the configuration
 * files but not yet reloaded.
 */
@Tag("each-version")
class ReloadIT {

    private static final String READ_ONLY = "default_transaction_read_only";

    private static final int SIGHUP = 1;
    private static final Vertx VERTX = Vertx.vertx();

    @RegisterExtension private static final FactsLab facts = FactsLab.of(1);

    @AfterAll
    static void closeClient() {
        VERTX.close();
    }

    /**
     * T12: a session that was idle during a reload reads the configuration files at its next
     * command, including everything written since the reload. A session that has already read them
     * keeps its values.
     */
    @Test
    void T12_shouldLoadSettingsWrittenAfterAReloadInASessionThatWasIdleDuringIt()
            throws SQLException {
        // Given
        FactsNode primary = facts.primary();
        try (Connection awake = primary.connect(Role.APP, "orders");
                Connection asleep = primary.connect(Role.APP, "orders")) {
            primary.setAndLoad(FactsLab.NAMES, "");
            assertThat(readOnly(awake)).isEqualTo("off");

            // When
            primary.set(READ_ONLY, "on");

            // Then
            assertThat(readOnly(awake)).isEqualTo("off");
            assertThat(readOnly(asleep)).isEqualTo("on");
        } finally {
            primary.setAndLoad(READ_ONLY, "off");
        }
    }

    /**
     * T13: a connection that arrives after a reload request is accepted only after the postmaster
     * has read the configuration files. A response to a new connection therefore proves that the
     * reload is done.
     */
    @Test
    void T13_shouldAcceptAConnectionOnlyAfterAPendingReloadHasFinished() throws SQLException {
        // Given
        FactsNode primary = facts.primary();
        primary.set(READ_ONLY, "on");
        try (Connection session = primary.connect(Role.CONTROL, "postgres")) {
            CompletableFuture<Void> ping;
            try (StoppedProcess postmaster = primary.stopPostmaster()) {
                assertThat(FactsNode.ask(session, "select pg_reload_conf()")).isEqualTo("t");

                // When
                ping = CompletableFuture.runAsync(ReloadIT::ping);

                // Then
                assertThat(postmaster.hasPending(SIGHUP)).isTrue();
                assertThat(ping).isNotDone();
            }
            ping.join();
            assertThat(primary.ask("select current_setting('" + READ_ONLY + "')")).isEqualTo("on");
        } finally {
            primary.setAndLoad(READ_ONLY, "off");
        }
    }

    private static void ping() {
        FactsNode node = facts.primary();
        try {
            new PgDialer(VERTX)
                    .ping(
                            new NodeAddress(
                                    node.name(), facts.lab().node(node.name()).address(), 5432),
                            Login.readOnly(
                                    new ClusterSpec.Role(
                                            Role.CONTROL.user(),
                                            new Secrets(facts.lab().run()).file(Role.CONTROL)),
                                    "postgres"),
                            FactsLab.TIMEOUT);
        } catch (NodeException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String readOnly(Connection session) throws SQLException {
        return String.valueOf(
                FactsNode.ask(session, "select current_setting('" + READ_ONLY + "')"));
    }
}
