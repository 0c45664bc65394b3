package io.pgbaton.lab.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code pgbaton switchover --measure} on real servers. */
@Tag("long-switchover")
class MeasureIT {

    /**
     * Installs a trigger that simulates a lost write: the second commit of writer 1 deletes the row
     * of its first, acknowledged commit.
     */
    private static final String THIEF =
            """
            \\connect orders
            CREATE FUNCTION steal() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              EXECUTE format('DELETE FROM %s WHERE writer = 1 AND n = 1', TG_RELID::regclass);
              RETURN NULL;
            END $$;
            CREATE FUNCTION lurk() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
              EXECUTE format('CREATE TRIGGER steal AFTER INSERT ON %s FOR EACH ROW'
                  ' WHEN (new.writer = 1 AND new.n = 2) EXECUTE FUNCTION steal()',
                (SELECT object_identity FROM pg_event_trigger_ddl_commands()));
            END $$;
            CREATE EVENT TRIGGER lurk ON ddl_command_end WHEN TAG IN ('CREATE TABLE')
              EXECUTE FUNCTION lurk();
            """;

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @AfterEach
    void leaveNothing() throws SQLException {
        primary()
                .asSuperuser(
                        """
                        \\connect orders
                        DROP FUNCTION IF EXISTS lurk, steal CASCADE;
                        DROP PUBLICATION IF EXISTS everything;
                        """);
        try (Connection connection = primary().connect(Role.APP, "orders");
                Statement statement = connection.createStatement();
                ResultSet left =
                        statement.executeQuery(
                                "SELECT FROM pg_class WHERE relname LIKE 'pgbaton_measure%'")) {
            assertThat(left.next()).as("a table is left").isFalse();
        }
    }

    @Test
    void shouldPassWhenMeasuredThroughThePool() {
        // Given
        String from = primary().name();

        // When
        JsonNode reported = Json.read(measure(pool(), "--max-gap", "1m", "--json"), JsonNode.class);

        // Then
        JsonNode clients = reported.required("clients");
        assertThat(reported.required("passed").asBoolean()).isTrue();
        assertThat(reported.at("/switchover/report/to").asText())
                .isEqualTo(primary().name())
                .isNotEqualTo(from);
        assertThat(clients.required("failed").asInt()).isZero();
        assertThat(clients.required("lost").asInt()).isZero();
        assertThat(clients.required("gapMillis").asLong()).isPositive();
        assertThat(clients.required("onNewPrimary").asInt())
                .isPositive()
                .isLessThan(clients.required("acknowledged").asInt());
    }

    @Test
    void shouldReportALostWriteAGapAndTheFailuresOfDirectClients() {
        // Given
        String from = primary().name();
        primary().asSuperuser(THIEF);
        String nodes =
                lab.nodes().stream().map(PostgresServer::address).collect(Collectors.joining(","));

        // When
        String reported =
                failing("host=" + nodes + " target_session_attrs=read-write", "--max-gap", "1ms");

        // Then
        assertThat(primary().name()).isNotEqualTo(from);
        assertThat(reported).contains("is primary in epoch", "lost     1 of", "by the new primary");
        assertThat(reported.lines().toList().getLast())
                .matches(
                        "pgbaton: 1 acknowledged write was lost; the longest gap between commits was \\d+ ms, the limit is 1"
                                + " ms; \\d+ statements failed, the limit is 0");
    }

    @Test
    void shouldRequestNoSwitchoverWithAWrongPassword() {
        assertOrdersNothing(pool() + " password=not-this-one", "cannot log in through app@");
    }

    @Test
    void shouldRequestNoSwitchoverWhenConnectedToAStandby() {
        // Given
        PostgresServer standby =
                lab.nodes().stream()
                        .filter(node -> !node.name().equals(primary().name()))
                        .findFirst()
                        .orElseThrow();

        // When, Then
        assertOrdersNothing("host=" + standby.address(), "in a read-only transaction");
    }

    @Test
    void shouldRequestNoSwitchoverIfTheTableWouldBePublished() {
        // Given
        primary().asSuperuser("\\connect orders\nCREATE PUBLICATION everything FOR ALL TABLES;\n");

        // When, Then
        assertOrdersNothing(pool(), "publication everything would include the test table");
    }

    private static void assertOrdersNothing(String endpoint, String why) {
        // Given
        Key<SwitchoverRequest> key = Key.switchover(LabClusterFile.CLUSTER);
        Optional<SwitchoverRequest> before = ADOPTED.etcd().get(key);

        // When
        String reported = failing(endpoint);

        // Then
        assertThat(reported)
                .contains(why)
                .endsWith("no switchover was requested")
                .doesNotContain("not-this");
        assertThat(reported.lines()).hasSize(1);
        assertThat(ADOPTED.etcd().get(key)).isEqualTo(before);
    }

    /** Runs a measurement that must exit with status 1, and returns its output. */
    private static String failing(String endpoint, String... options) {
        LabFailure failure =
                catchThrowableOfType(LabFailure.class, () -> measure(endpoint, options));
        assertThat(failure).hasMessageContaining("exited with status 1");
        return failure.advice();
    }

    private static String measure(String endpoint, String... options) {
        return LabAdoption.cli(
                lab,
                Map.of(
                        "PGBATON_THROUGH",
                        endpoint + " dbname=orders user=app",
                        "PGPASSWORD",
                        lab.pgbouncer().secrets().password(Role.APP)),
                Stream.concat(Stream.of("switchover", "--measure"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String pool() {
        return "host=" + lab.pgbouncer().address() + " port=6432";
    }

    private static PostgresServer primary() {
        return lab.node(ADOPTED.topology().primary());
    }
}
