package io.pgbaton.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.RecoveryStarted;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.chaos.fault.Starvation;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabEvents;
import io.pgbaton.lab.drill.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that slow nodes, and slow or unreachable monitors, cause accurate alerts and no failover.
 * The cluster is idle, and its nodes are 50 ms apart.
 */
@Tag("long-detection")
class SlownessIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final List<String> MONITORS = List.of("monitor-a", "monitor-b", "monitor-c");

    private static final long MOST_LOGINS = 20;
    private static final long MOST_TEMPORARY_BYTES = 10L << 20;

    /** A tenth of what the monitors publish in a minute while no decider polls them. */
    private static final int MOST_OBSERVATIONS = 108;

    private static Lab lab;
    private static EtcdJsonClient etcd;

    private PgbatonReports reports;
    private Topology before;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().withoutPools(3).coordinators(2).regions(50).start();
        etcd = new EtcdJsonClient(lab);
        LabAdoption.adopt(lab, "0s");
    }

    @AfterAll
    static void stopLab() {
        lab.close();
    }

    @BeforeEach
    void awaitWhole() {
        Health.await(lab);
        LabAdoption.cli(lab, "status", "--wait", "50s");
        reports = new PgbatonReports(lab);
        before = topology();
    }

    @AfterEach
    void stopListening() {
        reports.close();
    }

    @Test
    void shouldKeepAnIdlePrimaryThatOnlyTheMonitorsCannotReach() throws IOException {
        // Given
        long redials = redials();

        // When
        MONITORS.forEach(monitor -> lab.cutBetween(monitor, before.primary()));
        try {
            await().atMost(TIMEOUT)
                    .until(() -> redials() >= redials + 3 || !topology().equals(before));
        } finally {
            MONITORS.forEach(monitor -> lab.healBetween(monitor, before.primary()));
        }

        // Then
        reports.awaitHealthy();
        assertNoFailover();
    }

    @Test
    void shouldWarnThatAStarvedPrimaryIsSlowWithoutAddingToItsLoad() throws SQLException {
        // Given
        ServerUsage idle;
        AtomicInteger published = new AtomicInteger();
        try (LabEvents _ =
                LabEvents.follow(
                        lab, Set.of(Topic.OBSERVATIONS), _ -> published.incrementAndGet())) {
            idle = ServerUsage.ofNextMinute(lab.node(before.primary()));
        }
        ServerUsage slow;

        // When
        try (Starvation _ = starve(List.of(before.primary()), 20, 500)) {
            slow = ServerUsage.ofNextMinute(lab.node(before.primary()));

            // Then
            reports.awaitAlert("node-slow", before.primary());
            assertThat(LabAdoption.cli(lab, "status")).contains(before.primary() + " is slow");
        }
        reports.awaitResolved("node-slow", before.primary());
        assertThat(alerts()).doesNotContain("no-writes", "node-not-seen");
        System.out.println("idle: " + idle + ", slow: " + slow + ", observations: " + published);
        assertThat(published)
                .hasValueBetween(VANTAGES.size() * lab.nodes().size(), MOST_OBSERVATIONS);
        assertThat(idle.logins()).isBetween(1L, MOST_LOGINS);
        assertThat(idle.temporaryBytes()).isBetween(1L, MOST_TEMPORARY_BYTES);
        assertThat(slow.logins()).isLessThanOrEqualTo(2 * MOST_LOGINS);
        assertThat(slow.temporaryBytes()).isLessThanOrEqualTo(MOST_TEMPORARY_BYTES);
        assertNoFailover();
    }

    /** These monitors may be too starved even to say so, and are then reported as missing. */
    @Test
    void shouldBlameOnlyTheMonitorsWhileTheyHardlyRun() {
        // When: for longer than any alert about a node needs to fire
        try (Starvation starved = starve(MONITORS, 50, 3500)) {
            starved.awaitPeriods(14);
        }

        // Then
        reports.awaitHealthy();
        assertThat(alerts()).isNotEmpty().isSubsetOf("monitor-overloaded", "monitor-missing");
        assertNoFailover();
    }

    @Test
    void shouldReplaceAKilledPrimaryWhileTheMonitorsReportThemselvesAsOverloaded() {
        // Given
        try (Starvation _ = starve(MONITORS, 300, 1200)) {
            VANTAGES.forEach(vantage -> reports.awaitAlert("monitor-overloaded", vantage));

            // When
            lab.kill(before.primary());

            // Then
            await().atMost(TIMEOUT).until(() -> !topology().primary().equals(before.primary()));
        } finally {
            lab.restart(before.primary());
        }
        VANTAGES.forEach(vantage -> reports.awaitResolved("monitor-overloaded", vantage));
    }

    @Test
    void shouldSwitchOverOnceAMonitorReachesThePrimaryAgain() {
        // Given
        CompletableFuture<String> switchover;
        lab.cutBetween("monitor-a", before.primary());
        try {
            reports.awaitVerdict("unreachable-from", before.primary());
            switchover =
                    CompletableFuture.supplyAsync(
                            () -> LabAdoption.cli(lab, "switchover"), Thread::startVirtualThread);
            await().atMost(TIMEOUT)
                    .until(() -> etcd.get(Key.switchover(LabClusterFile.CLUSTER)).isPresent());
        } finally {
            // When
            lab.healBetween("monitor-a", before.primary());
        }

        // Then
        assertThat(switchover).succeedsWithin(TIMEOUT);
        assertThat(topology().primary()).isNotEqualTo(before.primary());
    }

    private static Starvation starve(List<String> hosts, long runningMillis, long periodMillis) {
        return new Starvation(
                        lab,
                        hosts,
                        Duration.ofMillis(runningMillis),
                        Duration.ofMillis(periodMillis))
                .start();
    }

    private List<String> alerts() {
        return reports.events().stream()
                .filter(AlertOpened.class::isInstance)
                .map(event -> ((AlertOpened) event).alert())
                .toList();
    }

    private void assertNoFailover() {
        assertThat(reports.events()).noneMatch(RecoveryStarted.class::isInstance);
        assertThat(topology().epoch()).isEqualTo(before.epoch());
    }

    private static long redials() throws IOException {
        long count = 0;
        for (Path log :
                Stream.of("coordinator-1", "coordinator-2")
                        .flatMap(host -> lab.logs(host).stream())
                        .toList()) {
            count +=
                    Files.readAllLines(log).stream()
                            .filter(line -> line.contains("forced the voters to reconnect"))
                            .count();
        }
        return count;
    }

    private static Topology topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }
}
