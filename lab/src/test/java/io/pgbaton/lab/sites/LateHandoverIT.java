package io.pgbaton.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a site switchover in which the active site is notified late that the standby site's pools
 * have paused. A trigger on {@code pgbaton.site_note} takes the place of a stalled link.
 */
@Tag("long-sites")
class LateHandoverIT {

    @RegisterExtension private static final SitesLab SITES = new SitesLab(Lab.builder().twoSites());

    @AfterEach
    void dropTheTrigger() {
        primary().asSuperuser("DROP SCHEMA IF EXISTS stalled_link CASCADE");
    }

    @Test
    void shouldKeepThePoolsPausedForANoteWhoseWriteSeemedToFail() {
        // Given
        Site standby = SITES.serving().other();
        try (SiteClients clients = SiteClients.at(SITES.lab(), Site.values())) {
            long began = System.nanoTime();
            CompletableFuture<String> command = takeUntilThePauseNoteIsLost(standby);

            // When
            deliverThePauseNote("{\"paused\": true}");

            // Then
            assertThat(command).succeedsWithin(SitesLab.TIMEOUT);
            assertThat(SITES.cluster().awaitWhole().primary()).isIn(standby.nodes());
            assertNoFailedStatement(clients, began);
        }
    }

    @Test
    void shouldNotBeginAHandoverAfterItsDeadline() {
        // Given
        Site active = SITES.serving();
        Topology before = SITES.cluster().topology(active);
        onPauseNote(
                "NEW.note := jsonb_set(NEW.note::jsonb, '{deadlineMillis}',"
                        + " to_jsonb((NEW.note::jsonb ->> 'deadlineMillis')::bigint - 60000));");
        try (SiteClients clients = SiteClients.at(SITES.lab(), Site.values())) {
            long began = System.nanoTime();

            // When, Then
            assertThatThrownBy(() -> SITES.cluster().cli(active.other(), "site", "take"))
                    .isInstanceOfSatisfying(
                            LabFailure.class,
                            refusal -> assertThat(refusal.advice()).contains("pools would resume"));
            assertThat(SITES.cluster().awaitWhole().epoch()).isEqualTo(before.epoch());
            assertNoFailedStatement(clients, began);
        }
    }

    @Test
    void shouldNotStopWritesIfATransactionOutlastsTheDeadline() throws SQLException {
        // Given
        Site active = SITES.serving();
        PostgresServer primary = primary();
        try (SiteClients clients = SiteClients.at(SITES.lab(), Site.values())) {
            long began = System.nanoTime();
            CompletableFuture<String> command = takeUntilThePauseNoteIsLost(active.other());

            // When
            try (Connection client = primary.connect(Role.APP, "orders");
                    Statement statement = client.createStatement()) {
                statement.execute("BEGIN");
                long deadline = System.currentTimeMillis() + 3000;
                deliverThePauseNote(
                        "{\"paused\": true, \"deadlineMillis\": %s}".formatted(deadline));
                SitesLab.await("the deadline", () -> System.currentTimeMillis() > deadline);
                statement.execute("COMMIT");
            }

            // Then
            SitesLab.await("the command to end", command::isDone);
            assertThat(command).isCompletedExceptionally();
            assertThat(SITES.cluster().awaitWhole().primary()).isEqualTo(primary.name());
            assertNoFailedStatement(clients, began);
        }
    }

    /** Starts a site switchover, and returns when the write of the pause note has failed. */
    private static CompletableFuture<String> takeUntilThePauseNoteIsLost(Site standby) {
        onPauseNote("IF nextval('stalled_link.writes') = 1 THEN RAISE 'the link stalled'; END IF;");
        NodeData primary = new NodeData(primary());
        CompletableFuture<String> command =
                CompletableFuture.supplyAsync(
                        () -> SITES.cluster().cli(standby, "site", "take"),
                        Thread::startVirtualThread);
        SitesLab.await("the pause note", () -> primary.hasUsedSequence("stalled_link.writes"));
        return command;
    }

    private static void onPauseNote(String statement) {
        primary()
                .asSuperuser(
                        """
                        CREATE SCHEMA stalled_link;
                        CREATE SEQUENCE stalled_link.writes;
                        GRANT USAGE ON SCHEMA stalled_link TO PUBLIC;
                        GRANT ALL ON SEQUENCE stalled_link.writes TO PUBLIC;
                        CREATE FUNCTION stalled_link.intercept() RETURNS trigger LANGUAGE plpgsql
                            AS $$ BEGIN %s RETURN NEW; END $$;
                        CREATE TRIGGER intercept BEFORE UPDATE ON pgbaton.site_note FOR EACH ROW
                            WHEN (NEW.note::jsonb @> '{"paused": true}')
                            EXECUTE FUNCTION stalled_link.intercept();
                        """
                                .formatted(statement));
    }

    private static void deliverThePauseNote(String fields) {
        primary()
                .asSuperuser(
                        "SET synchronous_commit = local; UPDATE pgbaton.site_note SET note = note::jsonb || '%s' WHERE kind = 'request'"
                                .formatted(fields));
    }

    private static void assertNoFailedStatement(SiteClients clients, long began) {
        clients.awaitWrites();
        LoadReport report = clients.report(began);
        assertThat(report.hasNoErrors()).as(report.sentence()).isTrue();
        assertThat(clients.lostOn(primary())).isEmpty();
    }

    private static PostgresServer primary() {
        return SITES.lab().node(SITES.cluster().topology(SITES.serving()).primary());
    }
}
