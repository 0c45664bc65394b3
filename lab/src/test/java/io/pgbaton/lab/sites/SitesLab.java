package io.pgbaton.lab.sites;

import static io.pgbaton.lab.cluster.LabClusterFile.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.FailureDetails;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that provides one two-site lab for all tests of a class. Each test starts with
 * a healthy cluster, in which either site may be active. After a failed test, the next one gets a
 * new lab.
 */
final class SitesLab implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final LabBuilder builder;
    private @Nullable Lab running;
    private Instant began = Instant.EPOCH;

    SitesLab(LabBuilder builder) {
        this.builder = builder.alertsSoon();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (running == null) {
            running = builder.start();
            // Use PostgreSQL's default, so that only replication slots retain WAL.
            running.nodes()
                    .forEach(node ->
                            node.asSuperuser(
                                    "ALTER SYSTEM SET wal_keep_size = 0;\nSELECT pg_reload_conf();\n"));
            cluster().adopt();
        } else {
            cluster().awaitWhole();
        }
        began = Instant.now();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent() && running != null) {
            FailureDetails.addTo(context.getExecutionException().orElseThrow(), running);
            afterAll(context);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    Lab lab() {
        return Objects.requireNonNull(running, "the lab is not started yet");
    }

    SitesCluster cluster() {
        return new SitesCluster(lab());
    }

    /** Returns the active site. */
    Site serving() {
        return Site.of(cluster().topology(Site.A).primary());
    }

    /**
     * Makes site a the active site and returns its topology. Only site a has enough nodes for a
     * local failover.
     */
    Topology servingAtA() {
        if (serving() != Site.A) {
            cluster().cli(Site.A, "site", "take");
            cluster().awaitWhole();
        }
        return cluster().topology(Site.A);
    }

    /**
     * Forces a site to become active, declaring that the other site is fenced, and returns the new
     * topology.
     */
    Topology force(Site site) {
        cluster()
                .cli(
                        site,
                        "site",
                        "take",
                        "--force",
                        "--fenced",
                        "--reason",
                        "test",
                        "--confirm",
                        site.label());
        return cluster().topology(site);
    }

    /**
     * Waits until the site of the given topology's primary has sealed a later epoch, and returns
     * the new topology.
     */
    Topology awaitEpochAfter(Topology before) {
        Site site = Site.of(before.primary());
        await(
                "an epoch after " + before.epoch(),
                () -> cluster().topology(site).epoch().compareTo(before.epoch()) > 0);
        return cluster().topology(site);
    }

    void awaitAlert(Site site, String alert) {
        await(
                "alert %s at site %s".formatted(alert, site.label()),
                () -> cluster().etcd(site).get(Key.alert(CLUSTER, alert, CLUSTER)).isPresent());
    }

    /** Returns the names of the nodes that accept writes. */
    List<String> writable() {
        return new ClusterInspector(lab().nodes())
                .writable().stream().map(PostgresServer::name).toList();
    }

    /**
     * Returns the nodes that were recloned during this test, according to the records at their own
     * sites.
     */
    List<String> recloned() {
        return Stream.of(Site.values())
                .flatMap(site ->
                        cluster()
                                .etcd(site)
                                .below(Key.rejoinsPrefix(CLUSTER), Rejoin.class)
                                .stream())
                .filter(rejoin -> rejoin.how() == Rejoin.How.RECLONED && rejoin.at().isAfter(began))
                .map(Rejoin::node)
                .toList();
    }

    /**
     * Switches over to the given site under load. Asserts that no statement fails, no write is
     * lost, no node is recloned, and no unfinished epoch or replication slot is left behind.
     */
    void assertMovesTo(Site site) {
        PostgresServer old = lab().node(cluster().topology(site.other()).primary());
        PlannedMove move = PlannedMove.to(site, cluster());
        assertThat(move.after().primary()).isIn(site.nodes());
        assertThat(move.clients().hasNoErrors()).as(move.clients().sentence()).isTrue();
        assertThat(move.lost()).isEmpty();
        assertThat(recloned()).isEmpty();
        assertThat(cluster().etcd(site.other()).below(Key.epochsPrefix(CLUSTER), EpochRecord.class))
                .noneMatch(epoch -> epoch.outcome() == EpochRecord.Outcome.BEGUN);
        await("the slots on " + old.name() + " to go", () -> new NodeData(old).hasNoSlots());
    }

    /**
     * Waits until the clients' rows are identical on all nodes. The clients must have been stopped.
     */
    void awaitEqualRows() {
        await(
                "equal rows on all nodes",
                () -> {
                    List<Optional<String>> rows =
                            lab().nodes().stream()
                                    .map(node -> new NodeData(node).clientRows())
                                    .distinct()
                                    .toList();
                    return rows.size() == 1 && rows.getFirst().isPresent();
                });
    }

    static void await(String what, BooleanSupplier condition) {
        Await.until(what, TIMEOUT, Duration.ofMillis(100), condition);
    }

    /** Returns whether a node kept a copy of its old data when it rejoined during this test. */
    boolean keptSince(String node) {
        return cluster()
                .etcd(Site.of(node))
                .below(Key.rejoinsPrefix(CLUSTER), Rejoin.class)
                .stream()
                .anyMatch(rejoin ->
                        rejoin.node().equals(node)
                                && rejoin.kept() != null
                                && rejoin.at().isAfter(began));
    }
}
