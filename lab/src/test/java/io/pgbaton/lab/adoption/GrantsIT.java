package io.pgbaton.lab.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.operations.adoption.Grants;
import io.pgbaton.operations.adoption.NodeFactsReader;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Revokes each privilege in grants.sql on a real server, and restores it with the statement that
 * adoption suggests. Also tests that pgbaton's sessions are not affected by harmful database-wide
 * settings.
 */
class GrantsIT {

    private static final Vertx VERTX = Vertx.vertx();

    private static final String INHERITED =
            """
            select concat_ws(', ', current_setting('log_statement'), \
            current_setting('default_transaction_isolation'), current_setting('statement_timeout'))\
            """;

    private static Lab lab;
    private static ClusterSpec spec;

    @BeforeAll
    static void startLab() throws IOException {
        lab = Lab.builder().nodes(2).start();
        spec =
                ClusterSpecReader.read(
                        Files.readString(LabClusterFile.write(lab, "15m")),
                        "the lab's cluster file");
        // docs/install/roles.md tells administrators to do this.
        asSuperuser("revoke connect on database postgres from public");
    }

    @AfterAll
    static void closeLab() {
        lab.close();
        VERTX.close();
    }

    /**
     * Returns all grants except the control role's CONNECT privilege, which is needed to check the
     * others.
     */
    static Stream<Grants.Grant> grants() {
        String looks = "database postgres to " + spec.credentials().control().user();
        String ofOtherVersions =
                lab.plan().postgres() < 16 ? "pg_use_reserved_connections" : "pg_checkpoint";
        return Grants.of(spec.credentials()).stream()
                .filter(grant -> !grant.statement().contains(ofOtherVersions))
                .filter(grant -> !grant.statement().endsWith(looks));
    }

    @Test
    void shouldMissNoGrantAfterTheScriptHasRun() throws NodeException {
        // When
        List<String> lacking = lacking();

        // Then
        assertThat(lacking).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("grants")
    void shouldNameTheStatementThatIsMissing(Grants.Grant grant) throws NodeException {
        // Given
        asSuperuser(withdrawn(grant.statement()));

        // When
        List<String> without = lacking();

        // Then
        assertThat(without).contains(grant.statement());
        without.forEach(GrantsIT::asSuperuser);
        assertThat(lacking()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CONTROL", "MONITOR", "REPLICATION"})
    void shouldShieldItsOwnSessionsFromDatabaseWideSettings(Role role) throws SQLException {
        // Given
        asSuperuser(
                """
                create function refuse() returns event_trigger language plpgsql
                  as $$ begin if session_user <> 'postgres' then raise 'refused'; end if; end $$;
                create event trigger refuse on login execute function refuse();
                alter database postgres set log_statement = 'all';
                alter database postgres set default_transaction_isolation = 'serializable';
                alter database postgres set statement_timeout = '1min'\
                """);

        // When
        try (Connection session = lab.node("pg1").connect(role, "postgres");
                Statement statement = session.createStatement();
                ResultSet row = statement.executeQuery(INHERITED)) {
            row.next();

            // Then
            assertThat(row.getString(1)).isEqualTo("none, read committed, 0");
        } finally {
            asSuperuser(
                    "drop event trigger refuse; drop function refuse();"
                            + " alter database postgres reset all");
        }
    }

    /** Returns the SQL statement that reverses the given grant. */
    private static String withdrawn(String statement) {
        if (statement.endsWith(" replication")) {
            return statement.replace(" replication", " noreplication");
        }
        if (statement.contains(" owner to ")) {
            return statement.replaceAll("owner to .*", "owner to postgres");
        }
        return statement.replaceFirst("^grant", "revoke").replaceFirst(" to (\\S+)$", " from $1");
    }

    private static void asSuperuser(String statement) {
        lab.node("pg1").asSuperuser(statement + ";\n");
    }

    private static List<String> lacking() throws NodeException {
        return new NodeFactsReader(new PgDialer(VERTX), Duration.ofSeconds(5))
                .read(spec, spec.nodeOrThrow("pg1"))
                .lacking();
    }
}
