package io.pgbaton.coordinator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.PoolPods.PoolPod;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.events.PoolObserved;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolEndpointsTest {

    private static final String POOLS =
            """
              pools:
                - { name: p0, type: pgbouncer, admin: "p0:6432", databases: [orders], fragment: /a.ini, credentials: { user: pgbaton, passwordFile: /p } }
                - { name: p1, type: pgbouncer, admin: "p1:6432", databases: [orders], fragment: /b.ini, credentials: { user: pgbaton, passwordFile: /p } }
            """;
    private static final PoolPod READY = new PoolPod(true, "orders-rw", false);
    private static final PoolPod NOT_READY = new PoolPod(false, "orders-rw", false);

    private final DeciderFixture fixture = new DeciderFixture(POOLS);
    private final ClusterSpec spec = fixture.context.spec();
    private final PoolFeed feed = new PoolFeed();
    private final InMemoryPoolPods pods = new InMemoryPoolPods();
    private final AtomicLong nanos = new AtomicLong();
    private final PoolEndpoints endpoints =
            new PoolEndpoints(fixture.store, feed, pods, nanos::get);

    @BeforeEach
    void bothPoolsAreHealthyInEpoch4() {
        for (String pool : List.of("p0", "p1")) {
            pods.pods.put(pool, READY);
            routed(pool, 4);
            answers(pool, true, "a", "b", "c");
        }
    }

    @Test
    void shouldWithdrawAPoolThatMostMonitorsCannotReachUntilItAnswers() throws IOException {
        // When, Then
        answers("p0", false, "a");
        assertThat(reconciled(4)).containsExactly("p0", "p1");
        answers("p0", false, "b");
        assertThat(reconciled(4)).containsExactly("p1");
        answers("p0", true, "a", "b");
        assertThat(reconciled(4)).containsExactly("p0", "p1");
        assertThat(pods.excluding).isFalse();
    }

    @Test
    void shouldKeepAPoolOutThatAnswersButRoutesToAnOldEpoch() throws IOException {
        // Given
        routed("p1", 5);

        // When, Then
        assertThat(reconciled(5)).containsExactly("p1");
        routed("p0", 5);
        assertThat(reconciled(5)).containsExactly("p0", "p1");
    }

    @Test
    void shouldNotReadmitADeadPoolWhileTheOtherIsBeingRerouted() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        reconciled(4);

        // When, Then
        assertThat(reconciled(5)).containsExactly("p1");
    }

    @Test
    void shouldNotEmptyTheServiceWhenOnePoolFailsAsTheOtherReturns() throws IOException {
        // Given
        answers("p1", false, "a", "b", "c");
        reconciled(4);

        // When
        answers("p0", false, "a", "b", "c");
        answers("p1", true, "a", "b", "c");

        // Then
        assertThat(reconciled(4)).containsExactly("p1");
        assertThat(pods.wasEmpty).isFalse();
    }

    @Test
    void shouldWithdrawNothingIfNoPoolIsHealthy() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        answers("p1", false, "a", "b", "c");

        // When, Then
        assertThat(reconciled(4)).containsExactly("p0", "p1");
    }

    @Test
    void shouldReadmitAWithdrawnPoolRatherThanLeaveTheServiceEmpty() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        reconciled(4);

        // When
        pods.pods.put("p1", NOT_READY);

        // Then
        assertThat(reconciled(4)).containsExactly("p0");
    }

    @Test
    void shouldKeepAPoolOutWhileANewDeciderHasNoObservations() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        reconciled(4);

        // When
        new PoolEndpoints(fixture.store, new PoolFeed(), pods, nanos::get)
                .reconcile(spec, new Epoch(4));

        // Then
        assertThat(pods.endpoints()).containsExactly("p1");
    }

    @Test
    void shouldNotWithdrawAReplacedPodThatTheMonitorsHaveNotFoundYet() throws IOException {
        // Given
        pods.pods.put("p0", NOT_READY);
        answers("p0", false, "a", "b", "c");
        reconciled(4);

        // When
        pods.pods.put("p0", READY);

        // Then
        assertThat(reconciled(4)).containsExactly("p0", "p1");
    }

    @Test
    void shouldNotChangeTheSelectorWhileAPodNamesNoService() throws IOException {
        // Given
        pods.pods.put("p1", new PoolPod(true, null, false));
        answers("p0", false, "a", "b", "c");

        // When, Then
        assertThat(reconciled(4)).containsExactly("p0", "p1");
        assertThat(pods.excluding).isFalse();
    }

    @Test
    void shouldChangeTheSelectorAgainAfterADeploymentToolRestoredIt() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        reconciled(4);

        // When
        pods.excluding = false;
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());

        // Then
        assertThat(reconciled(4)).containsExactly("p1");
    }

    @Test
    void shouldCatchUpWhenTheApiServerReturns() throws IOException {
        // Given
        answers("p0", false, "a", "b", "c");
        pods.apiServerDown = true;
        assertThatThrownBy(() -> reconciled(4)).isInstanceOf(IOException.class);

        // When
        pods.apiServerDown = false;

        // Then
        assertThat(reconciled(4)).containsExactly("p1");
    }

    @Test
    void shouldNotMakeASwitchoverWaitForAPoolThatIsShuttingDown()
            throws IOException, SwitchoverAborted {
        // Given
        pods.pods.put("p0", NOT_READY);
        answers("p0", false, "a", "b", "c");

        // When
        reconciled(4);

        // Then
        assertThat(
                        PoolReachability.check(spec.pools().getFirst(), feed.reachabilityByPool())
                                .passed())
                .isTrue();
        try (PoolPauses.PauseWatch pauses =
                new PoolPauses(fixture.store, "orders", feed::outOfService).startWatching()) {
            assertThat(
                            pauses.awaitOrListUnpaused(
                                    spec, new Epoch(5), Deadline.after(Duration.ZERO)))
                    .containsExactly("p1");
        }
    }

    private List<String> reconciled(long epoch) throws IOException {
        endpoints.reconcile(spec, new Epoch(epoch));
        return pods.endpoints();
    }

    private void routed(String pool, long epoch) {
        fixture.store.put(
                Key.pool("orders", pool),
                new AppliedPool(new Epoch(epoch), "pg1:5432", pool, DeciderFixture.NOW));
    }

    private void answers(String pool, boolean reachable, String... vantages) {
        for (String vantage : vantages) {
            feed.add(
                    new PoolObserved(
                            "orders",
                            vantage,
                            pool,
                            DeciderFixture.NOW,
                            reachable,
                            List.of(),
                            Map.of(),
                            List.of(),
                            null,
                            null,
                            null,
                            null,
                            null,
                            null,
                            null));
        }
    }
}
