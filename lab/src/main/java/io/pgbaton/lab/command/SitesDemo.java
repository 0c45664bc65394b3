package io.pgbaton.lab.command;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.sites.PlannedMove;
import io.pgbaton.lab.sites.SiteClients;
import io.pgbaton.lab.sites.SitesCluster;
import java.time.Duration;

/**
 * Runs {@code demo --sites}: switches over to a second data center and back while clients write.
 * Then the first site is lost, the second is activated by a forced failover, and the first rejoins.
 */
final class SitesDemo {
    private static final int ROUND_TRIP_MS = 20;
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);

    private final Lab lab;
    private final SitesCluster cluster;

    private SitesDemo(Lab lab) {
        this.lab = lab;
        this.cluster = new SitesCluster(lab);
    }

    static Lab start(LabOptions options) {
        if (!options.plain() || options.nodes() != 3) {
            throw new LabFailure(
                    "the two-site demo has a fixed layout: three nodes at one site, and two at the other",
                    "Omit --nodes, --colocated, --regions and --tls.");
        }
        Screen.print(
                "starting two sites, %d ms apart: a with 3 PostgreSQL nodes, b with 2; each with etcd, PgBouncer, 3 services"
                        .formatted(ROUND_TRIP_MS));
        return options.versioned(Lab.builder().twoSites(ROUND_TRIP_MS).progress(Screen::detail))
                .start();
    }

    /**
     * Runs the demo. Returns whether the planned switchovers failed no statement and lost no write,
     * and site b kept all its writes after the disaster.
     */
    static boolean run(Lab lab) {
        return new SitesDemo(lab).runSteps();
    }

    private boolean runSteps() {
        Screen.print("at each site: pgbaton apply -f cluster.yaml --site NAME");
        cluster.adopt();
        Screen.print("waiting for the newly started JVMs to become idle");
        lab.settle(SETTLE_TIMEOUT);
        try (SiteClients clients = SiteClients.at(lab, Site.values())) {
            clients.awaitWrites();
            Screen.print("clients write through the pools of both sites");
            show(Site.B, "site", "status");
            show(Site.B, "site", "take", "--dry-run");
        }
        boolean succeeded = switchOverTo(Site.B);
        succeeded &= switchOverTo(Site.A);
        loseActiveSite();
        succeeded &= bringSiteBack();
        show(Site.A, "site", "status");
        return succeeded;
    }

    private boolean switchOverTo(Site site) {
        announce(site, "site", "take");
        PlannedMove move = PlannedMove.to(site, cluster);
        Screen.show(move.output());
        Screen.print(
                "%s; %d of %d acknowledged writes were lost"
                        .formatted(
                                move.clients().sentence(),
                                move.lost().size(),
                                move.clients().acknowledged()));
        return site.has(move.after().primary())
                && move.clients().hasNoErrors()
                && move.lost().isEmpty();
    }

    private void loseActiveSite() {
        try (SiteClients clients = SiteClients.at(lab, Site.A)) {
            clients.awaitWrites();
            Screen.print("cutting the link between the sites, then killing all hosts of site a");
            lab.sites().cutLink();
            clients.awaitWrites();
            lab.sites().kill(Site.A);
            show(
                    Site.B,
                    "site",
                    "take",
                    "--force",
                    "--fenced",
                    "--reason",
                    "fire",
                    "--confirm",
                    "b");
            int lost = clients.lostOn(primary()).size();
            Screen.print(
                    "%d of %d acknowledged writes were lost, because replication between the sites is asynchronous"
                            .formatted(lost, clients.report(System.nanoTime()).acknowledged()));
        }
    }

    private boolean bringSiteBack() {
        try (SiteClients clients = SiteClients.at(lab, Site.B)) {
            Screen.print("clients write at site b; restoring the link and booting site a");
            lab.sites().healLink();
            lab.sites().boot(Site.A);
            String primary = cluster.awaitWhole().primary();
            Await.until(
                    "site a to report that its nodes replicate from the new primary",
                    SETTLE_TIMEOUT,
                    () ->
                            cluster.etcd(Site.A)
                                    .get(Key.siteReport(LabClusterFile.CLUSTER))
                                    .filter(report ->
                                            report.nodes().stream()
                                                    .allMatch(node ->
                                                            node.node().equals(primary)
                                                                    || node.completeUntil()
                                                                            != null))
                                    .isPresent());
            int lost = clients.lostOn(lab.node(primary)).size();
            Screen.print(
                    "all nodes replicate from %s; %d of the writes since the disaster were lost"
                            .formatted(primary, lost));
            return Site.B.has(primary) && lost == 0;
        }
    }

    private PostgresServer primary() {
        return lab.node(cluster.topology(Site.B).primary());
    }

    private void show(Site site, String... command) {
        announce(site, command);
        Screen.show(cluster.cli(site, command));
    }

    private static void announce(Site site, String... command) {
        Screen.print("at site %s: pgbaton %s".formatted(site.label(), String.join(" ", command)));
    }
}
