package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.ScriptedNodes.Behaviour;
import io.pgbaton.monitor.adapter.postgres.Background;
import io.pgbaton.monitor.domain.WatchPlan;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FleetWatchTest {

    private static final Role MONITOR = new Role("pgbaton_monitor", Path.of("monitor"));
    private static final Duration GAP = Duration.ofMillis(100);
    private static final Duration OFTEN = Duration.ofMillis(20);
    private static final Duration HARDLY_EVER = Duration.ofHours(1);

    private final ScriptedNodes nodes = new ScriptedNodes();
    private final List<Event> published = new CopyOnWriteArrayList<>();
    private final Observations observations = new Observations();
    private FleetWatch fleet = fleet(OFTEN);

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void shouldProbeAReachableNodeThough200OthersHang() {
        // Given
        List<String> holes = IntStream.range(0, 200).mapToObj(i -> "hole" + i).toList();
        holes.forEach(hole -> nodes.behave(hole, Behaviour.HANGS));
        // When
        fleet.reconcile(plan(Stream.concat(holes.stream(), Stream.of("pg1")).toList()));
        // Then
        await().untilAsserted(() -> assertThat(seen("pg1")).hasSizeGreaterThan(20));
        await().untilAsserted(() -> assertThat(nodes.dialled).containsAll(holes));
        assertThat(holes).allSatisfy(hole -> assertThat(seen(hole)).isEmpty());
        assertThat(seen("pg1"))
                .allSatisfy(one -> assertThat(one.outcome()).isEqualTo(ProbeOutcome.ANSWERED));
    }

    @Test
    void shouldSeeABrokenConnectionAtOnceAndConfirmTheRefusalAfterTheGap() {
        // Given
        fleet = fleet(HARDLY_EVER);
        fleet.reconcile(plan(List.of("pg1")));
        await().untilAsserted(() -> assertThat(seen("pg1")).hasSize(1));
        // When
        nodes.kill("pg1");
        // Then
        await().untilAsserted(() -> assertThat(refusals("pg1")).hasSizeGreaterThan(1));
        NodeObserved first = refusals("pg1").getFirst();
        assertThat(first.outcomeCount()).isEqualTo(1);
        assertThat(first.outcomeAgeMillis()).isZero();
        assertThat(refusals("pg1"))
                .anySatisfy(one -> {
                    assertThat(one.outcomeCount()).isGreaterThan(1);
                    assertThat(one.outcomeAgeMillis()).isGreaterThanOrEqualTo(100);
                    assertThat(one.outcomeSince()).isEqualTo(first.outcomeSince());
                });
    }

    @Test
    void shouldProbeTheStandbysAgainWithThePotentiallyDecidingRefusal() {
        // Given
        fleet = fleet(HARDLY_EVER);
        nodes.standbys.addAll(List.of("pg2", "pg3"));
        fleet.reconcile(plan(List.of("pg1", "pg2", "pg3")));
        await().untilAsserted(() -> assertThat(published).hasSize(3));
        // When
        nodes.kill("pg1");
        // Then
        await().untilAsserted(() -> assertThat(refusals("pg1")).hasSizeGreaterThan(1));
        await().untilAsserted(() -> {
            assertThat(seen("pg2")).hasSizeGreaterThan(1);
            assertThat(seen("pg3")).hasSizeGreaterThan(1);
        });
    }

    @Test
    void shouldLeaveTheOthersAloneWhenAStandbyIsRefused() {
        // Given
        fleet = fleet(HARDLY_EVER);
        nodes.standbys.addAll(List.of("pg2", "pg3"));
        fleet.reconcile(plan(List.of("pg1", "pg2", "pg3")));
        await().untilAsserted(() -> assertThat(published).hasSize(3));
        // When
        nodes.kill("pg2");
        // Then
        await().untilAsserted(() -> assertThat(refusals("pg2")).hasSizeGreaterThan(1));
        assertThat(seen("pg1")).hasSize(1);
        assertThat(seen("pg3")).hasSize(1);
    }

    /**
     * Otherwise a dead primary would be reported as alive, or its outdated observation would
     * remain.
     */
    @Test
    void shouldOmitANodeThatItHasNoPasswordForAndReportWhy() {
        // Given
        fleet.reconcile(plan(List.of("pg1", "pg2")));
        await().untilAsserted(() -> assertThat(seen("pg1")).isNotEmpty());
        nodes.behave("pg1", Behaviour.NO_PASSWORD);
        // When
        nodes.breakOff("pg1");
        // Then
        await().untilAsserted(() ->
                assertThat(observations.notAsked())
                        .containsExactly(Map.entry("orders/pg1", "no password")));
        assertThat(observations.newest("a", Instant.EPOCH, false, null).nodes())
                .extracting(NodeObserved::node)
                .doesNotContain("pg1");
        assertThat(seen("pg1"))
                .allSatisfy(one -> assertThat(one.outcome()).isEqualTo(ProbeOutcome.ANSWERED));
    }

    @Test
    void shouldObserveANodeAgainOnceItHasThePassword() {
        // Given
        nodes.behave("pg1", Behaviour.NO_PASSWORD);
        fleet.reconcile(plan(List.of("pg1")));
        await().untilAsserted(() -> assertThat(observations.notAsked()).isNotEmpty());
        // When
        nodes.behave("pg1", Behaviour.ANSWERS);
        // Then
        await().untilAsserted(() -> assertThat(seen("pg1")).isNotEmpty());
        assertThat(observations.notAsked()).isEmpty();
    }

    @Test
    void shouldForgetANodeThatLeavesTheSpecAndKeepTheOthersConnections() {
        // Given
        fleet.reconcile(plan(List.of("pg1", "pg2")));
        await().untilAsserted(() ->
                assertThat(observations.newest("a", Instant.EPOCH, false, "orders").nodes())
                        .hasSize(2));
        // When
        fleet.reconcile(plan(List.of("pg1")));
        // Then
        await().untilAsserted(() ->
                assertThat(observations.newest("a", Instant.EPOCH, false, null).nodes())
                        .extracting(NodeObserved::node)
                        .containsExactly("pg1"));
        assertThat(nodes.dialled).containsOnlyOnce("pg1");
    }

    @Test
    void shouldKeepReportingASilentNodeWhileAProbeWithALongTimeoutIsUnanswered() {
        // Given
        nodes.behave("pg1", Behaviour.TIMES_OUT_THEN_HANGS);
        // When
        fleet.reconcile(plan(List.of("pg1")));
        // Then
        await().untilAsserted(() -> assertThat(seen("pg1")).hasSizeGreaterThan(2));
        assertThat(seen("pg1"))
                .allSatisfy(one -> {
                    assertThat(one.outcome()).isEqualTo(ProbeOutcome.SILENT);
                    assertThat(one.outcomeCount()).isOne();
                    assertThat(one.missingMillis()).isZero();
                });
        assertThat(seen("pg1").getLast().at()).isAfter(seen("pg1").getFirst().at());
    }

    private FleetWatch fleet(Duration interval) {
        WatchSettings settings = new WatchSettings("a", "1", interval, Duration.ofSeconds(5));
        return new FleetWatch(
                new WatchContext(
                        settings,
                        nodes,
                        new SystemClock(),
                        Background.THREADS,
                        observations,
                        published::add,
                        new MonitorMetrics(new SimpleMeterRegistry())));
    }

    private List<NodeObserved> refusals(String node) {
        return seen(node).stream().filter(one -> one.outcome() == ProbeOutcome.REFUSED).toList();
    }

    private List<NodeObserved> seen(String node) {
        return published.stream()
                .map(NodeObserved.class::cast)
                .filter(one -> one.node().equals(node))
                .toList();
    }

    private static WatchPlan plan(List<String> names) {
        return new WatchPlan(
                "orders",
                names.stream()
                        .map(name ->
                                new NodeTarget(
                                        new NodeAddress(name, "127.0.0.1", 5432),
                                        MONITOR,
                                        GAP,
                                        Duration.ofSeconds(3),
                                        List.of("a")))
                        .toList(),
                List.of(),
                null);
    }

    @Test
    void shouldReturnOnlyTheClustersThatChanged() {
        // Given
        fleet.reconcile(plan(List.of("pg1")));
        await().until(() -> observations.newsSignal().count() > 0);
        long known = observations.newsSignal().count();

        // When
        fleet.reconcile(new WatchPlan("orders-2", plan(List.of("pg2")).nodes(), List.of(), null));
        await().until(() -> observations.newsSignal().count() > known);

        // Then
        Observations.Newest changed = observations.changedSince("a", Instant.EPOCH, false, known);
        assertThat(changed.clusters()).containsExactly("orders-2");
        assertThat(changed.nodes()).extracting(NodeObserved::node).containsExactly("pg2");
        assertThat(observations.changedSince("a", Instant.EPOCH, false, -1).nodes()).hasSize(2);
        assertThat(observations.newest("a", Instant.EPOCH, false, "orders").nodes()).hasSize(1);
    }
}
