package io.pgbaton.lab.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.adoption.EtcdData;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests faults in and between two sites that are 20 ms apart. */
@Tag("long-sites")
class SiteFaultsIT {
    private static final int MOVES = 10;
    private static final int SEGMENTS = 5;

    @RegisterExtension
    private static final SitesLab SITES = new SitesLab(Lab.builder().twoSites(20));

    @Test
    void shouldSwitchSitesTenTimesInARow() {
        for (int move = 0; move < MOVES; move++) {
            // Given
            Site following = SITES.serving().other();

            // When, Then
            SITES.assertMovesTo(following);
        }
    }

    @Test
    void shouldFenceASiteThatKeptRunningDuringAPartition() {
        // Given
        Lab lab = SITES.lab();
        SITES.servingAtA();
        try (SiteClients atA = SiteClients.at(lab, Site.A)) {
            lab.sites().cutLink();
            atA.awaitWrites();
            PostgresServer primary = lab.node(SITES.force(Site.B).primary());
            try (SiteClients atB = SiteClients.at(lab, Site.B)) {
                assertThat(SITES.writable()).hasSize(2);

                // When
                lab.sites().healLink();
                Topology after = SITES.cluster().awaitWhole();

                // Then
                assertThat(after.primary()).isEqualTo(primary.name()).isIn(Site.B.nodes());
                atA.awaitWrites();
                assertThat(atB.lostOn(primary)).isEmpty();
                assertThat(atA.lostOn(primary)).isNotEmpty();
            }
        }
        SITES.awaitEqualRows();
        assertThat(SITES.recloned()).isEmpty();
    }

    /**
     * pg_rewind on its own cannot distinguish two different timelines that have the same number.
     */
    @Test
    void shouldEndWithEqualRowsWhenBothSitesBeganTheSameTimeline() {
        // Given
        Lab lab = SITES.lab();
        Topology before = SITES.servingAtA();
        lab.sites().cutLink();
        lab.kill(before.primary());
        Topology ofA = SITES.awaitEpochAfter(before);
        Topology ofB = SITES.force(Site.B);
        assertThat(ofB.timeline()).isEqualTo(ofA.timeline());
        PostgresServer primary = lab.node(ofB.primary());
        try (SiteClients atA = SiteClients.at(lab, Site.A);
                SiteClients atB = SiteClients.at(lab, Site.B)) {
            atA.awaitWrites();
            atA.stop();

            // When
            lab.sites().healLink();
            lab.restart(before.primary());
            Topology after = SITES.cluster().awaitWhole();

            // Then
            assertThat(after.primary()).isEqualTo(primary.name()).isIn(Site.B.nodes());
            assertThat(atB.lostOn(primary)).isEmpty();
            assertThat(atA.lostOn(primary)).isNotEmpty();
        }
        SITES.awaitEqualRows();
    }

    @Test
    void shouldFailOverAndSwitchOverWhileTheOtherSiteIsDead() {
        // Given
        Lab lab = SITES.lab();
        Topology before = SITES.servingAtA();
        try (SiteClients clients = SiteClients.at(lab, Site.A)) {
            lab.sites().cutLink();
            lab.sites().kill(Site.B);
            removeOldWal(clients, before.primary());

            // When
            lab.kill(before.primary());
            SITES.awaitEpochAfter(before);
            lab.restart(before.primary());
            SitesLab.await(
                    "the old primary to vote",
                    () -> {
                        Topology now = SITES.cluster().topology(Site.A);
                        return now.pending() == null && now.voters().contains(before.primary());
                    });
            SITES.cluster().cli(Site.A, "switchover", "--to", before.primary());
            lab.sites().healLink();
            lab.sites().boot(Site.B);
            Topology after = SITES.cluster().awaitWhole();

            // Then
            assertThat(after.primary()).isEqualTo(before.primary());
            assertThat(clients.lostOn(lab.node(after.primary()))).isEmpty();
        }
        SITES.awaitEqualRows();
        assertThat(SITES.recloned()).doesNotContainAnyElementsOf(Site.B.nodes());
    }

    @Test
    void shouldRecloneARemoteNodeThatNeedsWalThatIsNoLongerAvailable() {
        // Given
        Lab lab = SITES.lab();
        Topology before = SITES.servingAtA();
        try (SiteClients clients = SiteClients.at(lab, Site.A)) {
            lab.sites().cutLink();
            Site.A.nodes()
                    .forEach(node ->
                            lab.node(node)
                                    .asSuperuser(
                                            "ALTER SYSTEM SET max_slot_wal_keep_size = '2MB';\nSELECT pg_reload_conf();\n"));
            removeOldWal(clients, before.primary());
            Site.A.nodes()
                    .forEach(node ->
                            lab.node(node)
                                    .asSuperuser(
                                            "ALTER SYSTEM RESET max_slot_wal_keep_size;\nSELECT pg_reload_conf();\n"));
            SITES.cluster().cli(Site.A, "switchover");
        }

        // When
        lab.sites().healLink();
        SITES.cluster().awaitWhole();

        // Then
        SITES.awaitEqualRows();
        assertThat(SITES.recloned()).containsAll(Site.B.nodes());
    }

    /** Makes each node of site a remove the WAL that no replication slot retains. */
    private static void removeOldWal(SiteClients clients, String primary) {
        for (int segment = 0; segment < SEGMENTS; segment++) {
            SITES.lab().node(primary).asSuperuser("SELECT pg_switch_wal();\nCHECKPOINT;\n");
            clients.awaitWrites();
            Site.A.nodes().forEach(node -> SITES.lab().node(node).asSuperuser("CHECKPOINT;\n"));
        }
    }

    /**
     * The old site has been superseded, so its empty etcd must not be treated as an ordinary loss
     * of etcd's data.
     */
    @Test
    void shouldFollowWhenTheOldSiteReturnsWithAnEmptyEtcd() {
        // Given
        Lab lab = SITES.lab();
        Topology before = SITES.servingAtA();
        try (SiteClients atA = SiteClients.at(lab, Site.A)) {
            lab.sites().cutLink();
            atA.awaitWrites();
            lab.sites().kill(Site.A);
        }
        Topology forced = SITES.force(Site.B);
        lab.sites().healLink();

        // When
        new EtcdData(lab, "etcd1").wipe();
        lab.start(Site.A.coordinator());
        SITES.cluster().apply(Site.A, "--recover", LabClusterFile.CLUSTER);
        lab.sites().boot(Site.A);
        Topology after = SITES.cluster().awaitWhole();

        // Then
        assertThat(after.epoch()).isEqualTo(forced.epoch());
        SITES.awaitEqualRows();
        assertThat(SITES.keptSince(before.primary())).isTrue();
    }

    @Test
    void shouldBecomeActiveOnRequestAfterAPowerCutWhileTheOtherSiteIsUnreachable() {
        // Given
        Lab lab = SITES.lab();
        SITES.servingAtA();
        try (SiteClients clients = SiteClients.at(lab, Site.A)) {
            lab.sites().cutLink();
            clients.awaitWrites();
            lab.sites().kill(Site.A);
            lab.sites().boot(Site.A);
            SITES.awaitAlert(Site.A, "site-waits");
            assertThat(SITES.writable()).isEmpty();

            // When
            SITES.force(Site.A);
            clients.awaitWrites();
            lab.sites().healLink();
            Topology after = SITES.cluster().awaitWhole();

            // Then
            assertThat(after.primary()).isIn(Site.A.nodes());
            assertThat(clients.lostOn(lab.node(after.primary()))).isEmpty();
        }
        SITES.awaitEqualRows();
    }

    static Stream<Arguments> interruptions() {
        return Stream.of(MovePoint.values())
                .flatMap(point ->
                        Stream.of(Interruption.values()).map(what -> Arguments.of(what, point)));
    }

    @ParameterizedTest(name = "{0} at {1}")
    @MethodSource("interruptions")
    void shouldCompleteOrRollBackAnInterruptedSiteSwitchover(Interruption what, MovePoint point) {
        // Given
        Lab lab = SITES.lab();
        SitesCluster cluster = SITES.cluster();
        Topology before = SITES.servingAtA();

        Optional<String> untouched = point.indicator(cluster, before);
        try (SiteClients clients = SiteClients.at(lab, Site.values())) {
            CompletableFuture<String> move =
                    CompletableFuture.supplyAsync(
                                    () -> cluster.cli(Site.B, "site", "take"),
                                    Thread::startVirtualThread)
                            .exceptionally(Throwable::toString);
            Await.until(
                    () -> point + "; the command: " + move.getNow("runs"),
                    SitesLab.TIMEOUT,
                    Duration.ofMillis(10),
                    () -> {
                        Optional<String> sign = point.indicator(cluster, before);
                        return sign.isPresent() && !sign.equals(untouched);
                    });

            // When

            what.injectAndRemove(lab, before.primary());
            SitesLab.await("the command to end, well or not", move::isDone);
            cluster.awaitWhole();
            clients.awaitWrites();
            clients.stop();

            // Then
            String primary = cluster.awaitWhole().primary();
            assertThat(SITES.writable()).containsExactly(primary);
            assertThat(clients.lostOn(lab.node(primary))).isEmpty();
        }
        SITES.awaitEqualRows();
    }
}
