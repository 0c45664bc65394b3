package io.pgbaton.pools.adapter.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.pools.domain.DatabaseState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleAnswersTest {

    private static final Rows POOLS =
            new Rows(
                    List.of("database", "user", "pool_mode"),
                    List.of(
                            List.of("orders", "app", "transaction"),
                            List.of("orders", "reports", "session"),
                            List.of("stock", "app", "transaction")));

    @Test
    void shouldReadTheDatabasesOfPgBouncer1_24() {
        // Given
        Rows rows =
                new Rows(
                        List.of("name", "host", "port", "database", "paused", "disabled"),
                        List.of(List.of("orders", "127.0.0.11", "5432", "orders", "1", "0")));
        // When
        DatabaseState state = ConsoleAnswers.databases(rows).get("orders");
        // Then
        assertThat(state).isEqualTo(new DatabaseState("orders", "127.0.0.11", 5432, true));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, other, true",
        "1, 0, other, false",
        "1, 1, orders, false",
        "1, 1, stock, false"
    })
    void shouldBeDrainedOnlyWhenAllDatabasesArePausedWithoutServerConnections(
            String orders, String stock, String served, boolean quiet) {
        // Given
        Rows databases =
                new Rows(
                        List.of("name", "host", "port", "paused"),
                        List.of(
                                List.of("orders", "h", "5432", orders),
                                List.of("stock", "h", "5432", stock),
                                List.of("other", "h", "5432", "0")));
        Rows servers = new Rows(List.of("database", "user"), List.of(List.of(served, "app")));

        // When, Then
        assertThat(
                        ConsoleAnswers.pausedAndDrained(
                                List.of("orders", "stock"), databases, POOLS, servers))
                .isEqualTo(quiet);
        assertThat(
                        ConsoleAnswers.pausedAndDrained(
                                List.of("orders", "missing"), databases, POOLS, servers))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "app, logical, true",
        "app, physical, true",
        "reports, none, true",
        "app, none, false",
        "unlisted, none, false"
    })
    void shouldNotWaitForConnectionsInSessionMode(String user, String replication, boolean quiet) {
        // Given
        Rows databases =
                new Rows(
                        List.of("name", "host", "port", "paused"),
                        List.of(List.of("orders", "h", "5432", "1")));
        Rows servers =
                new Rows(
                        List.of("database", "user", "replication"),
                        List.of(
                                List.of("orders", "app", "logical"),
                                List.of("orders", user, replication)));

        // When, Then
        assertThat(ConsoleAnswers.pausedAndDrained(List.of("orders"), databases, POOLS, servers))
                .isEqualTo(quiet);
    }

    @ParameterizedTest
    @CsvSource({
        "PgBouncer 1.24.1, true",
        "PgBouncer 1.25.1, true",
        "PgBouncer 1.26.1, true",
        "PgBouncer 1.26.2, false",
        "PgBouncer 1.27.0, false",
        "Odyssey 1.4, false"
    })
    void shouldKnowTheVersionsWhoseClientsCanActAsAnotherUser(String version, boolean vulnerable) {
        assertThat(ConsoleAnswers.vulnerable(version)).isEqualTo(vulnerable);
    }

    @Test
    void shouldTreatBothMessagesForAnAlreadyReachedStateAsSuccess() {
        assertThat(ConsoleAnswers.alreadyPaused(sql("already suspended/paused"))).isTrue();
        assertThat(ConsoleAnswers.notPaused(sql("database orders is not paused"))).isTrue();
        assertThat(ConsoleAnswers.notPaused(sql("pooler is not paused/suspended"))).isTrue();
        assertThat(ConsoleAnswers.notPaused(sql("no such database: orders"))).isFalse();
    }

    @Test
    void shouldQuoteNamesThatTheConsoleWouldRejectUnquoted() {
        assertThat(ConsoleAnswers.quoted("my.d-b")).isEqualTo("\"my.d-b\"");
    }

    private static NodeException sql(String text) {
        return new NodeException(NodeException.Kind.SQL, "08P01", "rw (h:1): " + text);
    }
}
