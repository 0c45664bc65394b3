package io.pgbaton.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a cluster with two sites on real servers. The tests are ordered only to avoid an extra
 * switchover back to site a.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-sites")
class SitesIT {

    @RegisterExtension private static final SitesLab SITES = new SitesLab(Lab.builder().twoSites());

    @Test
    @Order(0)
    void shouldReportAtBothSitesWhatATakeoverLacks() throws IOException {
        // Given
        Site standby = SITES.serving().other();
        PostgresServer node = SITES.lab().node(standby.nodes().getFirst());
        Path hba = SITES.lab().run().of(node.name()).resolve("data/pg_hba.conf");
        String rules = Files.readString(hba);
        awaitSiteStatus(
                standby,
                "A takeover would work; last checked at",
                "would lose the commits of the last");

        // When
        Files.writeString(
                hba,
                "host replication pgbaton_repl all reject\nhost orders app all reject\n" + rules);
        node.asSuperuser("select pg_reload_conf()");
        assertThatThrownBy(() -> SITES.cluster().cli(standby, "site", "take", "--dry-run"))
                .isInstanceOf(LabFailure.class);

        // Then
        for (Site site : List.of(standby, standby.other())) {
            awaitSiteStatus(
                    site,
                    "NOT READY",
                    "would refuse role app",
                    "pg1, pg2, pg3, pg5 cannot log in to this node as the replication role");
        }
        Files.writeString(hba, rules);
        node.asSuperuser("select pg_reload_conf()");
        awaitSiteStatus(standby, "A takeover would work");
    }

    private static void awaitSiteStatus(Site site, String... parts) {
        Awaitility.await()
                .atMost(SitesLab.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(LabFailure.class)
                .untilAsserted(() ->
                        assertThat(SITES.cluster().cli(site, "site", "status")).contains(parts));
    }

    @Test
    @Order(1)
    void shouldSwitchSitesAndBackWithoutAFailedStatement() {
        // Given
        Site home = SITES.serving();

        // When, Then
        SITES.assertMovesTo(home.other());
        SITES.assertMovesTo(home);
    }

    @Test
    @Order(2)
    void shouldFollowAFailoverAtTheActiveSiteAlthoughTheStandbySiteWasAhead() throws SQLException {
        // Given
        Lab lab = SITES.lab();
        Topology before = SITES.servingAtA();
        before.voters().forEach(voter -> lab.blockReplication(voter, before.primary()));
        new NodeData(lab.node(before.primary())).createLocally("ahead");
        for (String remote : Site.B.nodes()) {
            SitesLab.await(
                    remote + " to be ahead",
                    () -> new NodeData(lab.node(remote)).has("ahead").orElse(false));
        }

        // When
        lab.kill(before.primary());
        SITES.awaitEpochAfter(before);
        lab.healAll();
        lab.restart(before.primary());
        Topology after = SITES.cluster().awaitWhole();

        // Then
        assertThat(after.primary()).isIn(before.voters());
        assertThat(lab.nodes())
                .allSatisfy(node -> assertThat(new NodeData(node).has("ahead")).contains(false));
        assertThat(SITES.recloned()).doesNotContainAnyElementsOf(Site.B.nodes());
    }

    @Test
    @Order(3)
    void shouldBecomeActiveAfterADisasterAndRejoinTheOldSite() throws IOException {
        // Given
        Lab lab = SITES.lab();
        NodeData old = new NodeData(lab.node(SITES.servingAtA().primary()));
        try (SiteClients atA = SiteClients.at(lab, Site.A)) {
            SitesLab.await(
                    "site b to have the clients' table",
                    () ->
                            Site.B.nodes().stream()
                                    .allMatch(node ->
                                            new NodeData(lab.node(node)).clientRows().isPresent()));
            lab.sites().cutLink();
            atA.awaitWrites();
            assertSilenceIsNotEnough();

            // When
            lab.sites().kill(Site.A);
            atA.stop();
            PostgresServer primary = lab.node(SITES.force(Site.B).primary());
            List<Long> onlyAtA = atA.lostOn(primary);
            try (SiteClients atB = SiteClients.at(lab, Site.B)) {
                lab.sites().boot(Site.A);
                SITES.awaitAlert(Site.A, "site-waits");
                List<String> writableWhileCut = SITES.writable();
                lab.sites().healLink();
                Topology after = SITES.cluster().awaitWhole();

                // Then
                assertThat(writableWhileCut).containsExactly(primary.name());
                assertThat(after.primary()).isEqualTo(primary.name()).isIn(Site.B.nodes());
                assertThat(atB.lostOn(primary)).isEmpty();
            }
            assertThat(atA.lostOn(primary)).isNotEmpty().isEqualTo(onlyAtA);
        }
        SITES.awaitEqualRows();
        assertThat(SITES.recloned()).isEmpty();
        assertThat(old.keptFolders()).isNotEmpty();
        SITES.awaitAlert(Site.A, "site-lost-commits");
    }

    private static void assertSilenceIsNotEnough() {
        assertThatThrownBy(() ->
                        SITES.cluster()
                                .cli(
                                        Site.B,
                                        "site",
                                        "take",
                                        "--force",
                                        "--reason",
                                        "test",
                                        "--confirm",
                                        "b"))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        refusal -> {
                            assertThat(refusal.what()).endsWith("status 1");
                            assertThat(refusal.advice()).contains("--fenced");
                        });
        assertThat(SITES.writable()).doesNotContainAnyElementsOf(Site.B.nodes());
    }
}
