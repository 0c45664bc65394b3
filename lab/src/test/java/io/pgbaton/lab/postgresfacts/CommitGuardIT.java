package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.lab.identity.StagingCopy;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the module pgbaton_commit_guard on a primary whose synchronous standby is absent. */
@Tag("each-version")
class CommitGuardIT {

    private static final String INSERT = "insert into words values ('hello')";
    private static final String SLEEP = "select pg_sleep(3600)";
    private static final String QUERY_CANCELED = "57014";
    private static final String APPLY_WORKER =
            "pg_stat_activity where pid = (select pid from pg_stat_subscription where relid is null limit 1)";

    @RegisterExtension private static final FactsLab facts = FactsLab.of(2);

    private final FactsNode primary = facts.primary();

    /** Logs every statement, because logging also raises the error of a pending cancel request. */
    @BeforeAll
    static void logStatements() {
        asSuperuser("alter role app set log_min_duration_statement = 0");
    }

    @AfterEach
    void deleteTheRows() {
        restoreStandby();
        primary.write("delete from words");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    simple   | select                                                         | insert into words values ('hello') | 1
                    extended | select                                                         | insert into words values ('hello') | 1
                    simple   | begin; insert into words values ('hello')                      | commit                             | 1
                    extended | begin; insert into words values ('hello')                      | commit and chain                   | 1
                    simple   | begin; insert into words values ('a'); prepare transaction 'a' | commit prepared 'a'                | 1
                    extended | begin; insert into words values ('a'); prepare transaction 'a' | commit prepared 'a'                | 1
                    simple   | begin; insert into words values ('a'); prepare transaction 'a' | rollback prepared 'a'              | 0
                    """)
    void shouldKeepWaitingAfterACancelRequestAndThenSucceed(
            String protocol, String preparation, String commit, int rows) throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, protocol)) {
            // Given
            client.execute(preparation);
            loseStandby();

            // When
            client.start(commit, "SyncRep");
            client.cancel();

            // Then
            assertThat(rows()).isZero();
            assertThat(client.waitEvent()).isEqualTo("SyncRep");
            restoreStandby();
            assertThat(client.finish()).as("the warnings").isEmpty();
            assertThat(rows()).isEqualTo(rows);
            assertCancelable(client);
        }
    }

    @Test
    void shouldKeepWaitingWhenATransactionIsPrepared() throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, "simple")) {
            // Given
            client.execute("begin; " + INSERT);
            loseStandby();

            // When
            client.start("prepare transaction 'a'", "SyncRep");
            client.cancel();

            // Then
            assertThat(client.waitEvent()).isEqualTo("SyncRep");
            restoreStandby();
            assertThat(client.finish()).as("the warnings").isEmpty();
            client.execute("rollback prepared 'a'");
        }
    }

    @Test
    void shouldCancelTheRestOfAProcedureOnceItsCommitIsReplicated() throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, "extended")) {
            // Given
            loseStandby();

            // When
            client.start(
                    "do $$ begin %s; commit; perform pg_sleep(3600); end $$".formatted(INSERT),
                    "SyncRep");
            client.cancel();

            // Then
            assertThat(rows()).isZero();
            restoreStandby();
            assertCanceled(client);
            assertThat(rows()).isOne();
        }
    }

    @Test
    void shouldRollBackACommitThatIsCanceledInADeferredTrigger() throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, "simple")) {
            // Given
            client.execute(
                    """
                    begin;
                    create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(3600); end';
                    create constraint trigger slow after insert on words initially deferred for each row execute function slow();
                    """
                            + INSERT);

            // When
            client.start("commit", "PgSleep");
            client.cancel();

            // Then
            assertCanceled(client);
            assertThat(rows()).isZero();
        }
    }

    @Test
    void shouldAcceptCancelRequestsAfterACommitHasFailed() throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, "simple")) {
            // When
            assertThatThrownBy(() -> client.execute("commit prepared 'missing'"))
                    .hasMessageContaining("does not exist");

            // Then
            assertCancelable(client);
        }
    }

    @Test
    void shouldReportNoSuccessToATerminatedSession() throws SQLException {
        try (CancelingClient client = new CancelingClient(primary, "extended")) {
            // Given
            loseStandby();
            client.start(INSERT, "SyncRep");

            // When
            asSuperuser(
                    "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'");

            // Then
            assertThatThrownBy(client::finish).isInstanceOf(SQLException.class);
        }
    }

    @Test
    void shouldConfirmARowToThePublisherOnlyOnceAStandbyHasIt() throws SQLException {
        primary.write("grant select on words to " + Role.REPLICATION.user());
        try (StagingCopy publisher =
                        new StagingCopy(facts.lab(), primary.name())
                                .startAsPrimary(StagingCopy.ADDRESS);
                CancelingClient locker = new CancelingClient(primary, "simple")) {
            // Given: the worker has received the row when the standby is lost
            publisher.execute("create publication feed for table words; " + INSERT);
            subscribe();
            locker.execute("begin; lock words in share mode");
            String row = publisher.execute(INSERT + " returning pg_current_wal_insert_lsn()");
            String isConfirmed =
                    "select confirmed_flush_lsn > '%s' from pg_replication_slots where slot_name = 'feed'"
                            .formatted(row);
            awaitWorker("wait_event_type = 'Lock'");
            loseStandby();

            // When
            locker.execute("rollback");
            await().atMost(FactsLab.TIMEOUT).until(() -> rows() == 2);
            String worker = awaitWorker("wait_event = 'SyncRep'");
            asSuperuser("select pg_cancel_backend(%s)".formatted(worker));
            String afterCancel = publisher.execute(isConfirmed);
            asSuperuser("select pg_terminate_backend(%s)".formatted(worker));
            awaitWorker("wait_event = 'SyncRep' and pid <> " + worker);
            String afterRestart = publisher.execute(isConfirmed);
            restoreStandby();

            // Then
            assertThat(List.of(afterCancel, afterRestart)).containsOnly("f");
            await().atMost(FactsLab.TIMEOUT)
                    .until(() -> publisher.execute(isConfirmed).equals("t"));
            assertThat(rows()).isEqualTo(2);
            asSuperuser("\\c orders\ndrop subscription feed");
        }
    }

    /** Creates a subscription with the default settings, and waits for its initial copy. */
    private void subscribe() {
        restoreStandby();
        asSuperuser(
                "\\c orders\ncreate subscription feed connection 'host=%s dbname=orders user=%s password=%s' publication feed"
                        .formatted(
                                StagingCopy.ADDRESS,
                                Role.REPLICATION.user(),
                                facts.lab()
                                        .node(primary.name())
                                        .secrets()
                                        .password(Role.REPLICATION)));
        await().atMost(FactsLab.TIMEOUT)
                .until(() ->
                        inOrders("select count(*) from pg_subscription_rel where srsubstate = 'r'")
                                == 1);
    }

    /** Returns the process id of the apply worker, once it meets the condition. */
    private String awaitWorker(String condition) {
        return await().atMost(FactsLab.TIMEOUT)
                .until(
                        () -> primary.ask("select pid from " + APPLY_WORKER + " and " + condition),
                        pid -> pid != null);
    }

    private static void assertCancelable(CancelingClient client) throws SQLException {
        client.start(SLEEP, "PgSleep");
        client.cancel();
        assertCanceled(client);
    }

    private static void assertCanceled(CancelingClient client) {
        assertThatThrownBy(client::finish)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(e.getSQLState()).isEqualTo(QUERY_CANCELED));
    }

    /** Returns once the checkpointer and the WAL sender have loaded the setting. */
    private void loseStandby() {
        primary.setAndLoad(FactsLab.NAMES, StandbyNames.UNSATISFIABLE.value());
        primary.checkpoint();
        await().atMost(FactsLab.TIMEOUT)
                .until(() ->
                        primary.isTrue(
                                "select not exists (select from pg_stat_replication where sync_priority > 0)"));
    }

    private void restoreStandby() {
        primary.setAndLoad(FactsLab.NAMES, StandbyNames.any(1, List.of("pg2")).value());
    }

    private int rows() throws SQLException {
        return inOrders("select count(*) from words");
    }

    private int inOrders(String query) throws SQLException {
        try (Connection connection = primary.connect(Role.APP, "orders")) {
            return Integer.parseInt(String.valueOf(FactsNode.ask(connection, query)));
        }
    }

    private static void asSuperuser(String statements) {
        facts.lab().node(facts.primary().name()).asSuperuser(statements + ";\n");
    }
}
