package io.pgbaton.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.WritelessPrimary;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the checks of unmanaged replication, and the checkpoints, before a switchover from pg1 to
 * pg2. The nodes reject every other statement, so a switchover that begins is refused in its first
 * step.
 */
class SwitchoverPreparationTest {

    private static final String FIRST_STEP = "rejected by the test";

    private final WritelessPrimary pg1 = new WritelessPrimary("onDiskFull: alert");
    private final DeciderFixture fixture = pg1.fixture.healthy();
    private final List<List<@Nullable String>> subscriptions = new ArrayList<>();
    private String libraries = "";
    private final List<List<@Nullable String>> standbys =
            new ArrayList<>(List.of(row("pg2", "10.0.0.2"), row("pg3", "10.0.0.3")));
    private final List<String> checkpoints = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> checkpointDone = new CompletableFuture<>();
    private final RecoveryContext context =
            fixture.context.withDialer((address, login, timeout) -> new Node(address.host()));
    private final ReadinessWatch readiness =
            new ReadinessWatch(fixture.context, () -> 0, new RoutineLogins(() -> 0));
    private long nanos;
    private final Switchovers switchovers =
            new Switchovers(
                    fixture.decider(pg1.fleet()),
                    context,
                    fixture.journalStore,
                    new PoolPauses(fixture.store, "orders"),
                    readiness,
                    () -> nanos);

    @AfterEach
    void endTheCheckpoint() {
        checkpointDone.complete(true);
    }

    @Test
    void shouldRefuseForAnEnabledSubscriptionAndNameTheFix() {
        // Given
        subscriptions.addAll(List.of(row("feed", "orders", "t"), row("idle", "orders", "f")));
        ask(false, null);

        // When
        State state = serve();

        // Then
        assertThat(state).isEqualTo(State.REFUSED);
        assertThat(check("subscriptions").detail())
                .contains("alter subscription feed set (synchronous_commit = on)", "--force")
                .doesNotContain("idle");
        assertThat(checkpoints).isEmpty();
    }

    @Test
    void shouldAcceptASubscriptionIfThePrimaryHasTheCommitGuard() {
        // Given
        subscriptions.add(row("feed", "orders", "t"));
        libraries = "pgaudit, pgbaton_commit_guard";
        ask(true, null);

        // When
        serve();

        // Then
        assertThat(report().checks())
                .isNotEmpty()
                .noneMatch(check -> check.name().equals("subscriptions"));
    }

    @Test
    void shouldRefuseForAnUndeclaredStandby() {
        // Given
        standbys.add(row("reports", "10.0.0.9"));
        ask(false, null);

        // When
        State state = serve();

        // Then
        assertThat(state).isEqualTo(State.REFUSED);
        assertThat(check("other standbys").detail()).contains("\"reports\" from 10.0.0.9");
    }

    @Test
    void shouldAcceptADeclaredStandbyThatStreamsUnderAnotherName() {
        // Given
        standbys.set(1, row("walreceiver", "10.0.0.3"));
        ask(true, null);

        // When
        serve();

        // Then
        assertThat(report().failedChecks()).isEmpty();
    }

    @Test
    void shouldNotMistakeAnUndeclaredStandbyForANodeThatIsDown() {
        // Given
        standbys.set(1, row("reports", "10.0.0.9"));
        fixture.refuses("pg3");

        // When
        ask(true, null);
        serve();
        nanos += Duration.ofSeconds(10).toNanos();
        serve();

        // Then
        assertThat(check("other standbys").passed()).isFalse();
    }

    @Test
    void shouldOnlyWarnWithForce() {
        // Given
        subscriptions.add(row("feed", "orders", "t"));
        standbys.add(row("reports", "10.0.0.9"));
        ask(true, true);

        // When
        serve();

        // Then
        assertThat(report().failedChecks()).isEmpty();
        assertThat(List.of(check("subscriptions"), check("other standbys")))
                .allMatch(check -> check.detail().startsWith("warning: "));
    }

    @Test
    void shouldBeginAfterCheckpointsOnThePrimaryAndThenOnTheCandidate() {
        // Given
        ask(false, null);
        assertThat(serve()).isEqualTo(State.ASKED);
        assertThat(serve()).isEqualTo(State.ASKED);

        // When
        checkpointDone.complete(true);
        await().pollInSameThread().until(() -> serve().over());

        // Then
        assertThat(checkpoints).containsExactly(host("pg1"), host("pg2"));
        assertThat(request().reason()).contains(FIRST_STEP);
    }

    @Test
    void shouldReportASlowCheckpointAndThenBeginWithoutIt() {
        // Given
        ask(false, null);
        serve();

        // When
        nanos += SwitchoverCheckpoint.PROGRESS_DELAY.toNanos();
        serve();
        SwitchoverReport.Check waiting = check("checkpoint");
        nanos += SwitchoverCheckpoint.LIMIT.toNanos();
        serve();

        // Then
        assertThat(waiting.detail()).contains("checkpoints on pg1 and pg2");
        assertThat(request().reason()).contains(FIRST_STEP);
    }

    @Test
    void shouldRefuseIfAFailoverTakesPlaceDuringTheCheckpoint() {
        // Given
        ask(false, null);
        serve();

        // When
        serve(fixture.topology("pg3", 5));

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().reason()).contains("a failover took place");
    }

    private void ask(boolean dryRun, @Nullable Boolean force) {
        fixture.journalStore
                .requests()
                .storeResult(
                        SwitchoverRequest.request(
                                        "1", "ann", "pg2", null, dryRun, DeciderFixture.NOW)
                                .withForce(force));
        readiness.check(
                new Promise(fixture.topology("pg1").epoch(), fixture.journalStore.token()), "pg1");
    }

    private State serve() {
        serve(fixture.topology("pg1"));
        return request().state();
    }

    private void serve(Topology topology) {
        switchovers.handleRequest(topology, fixture.judgement(topology), fixture.evidence());
    }

    private SwitchoverRequest request() {
        return fixture.journalStore.requests().switchover().orElseThrow();
    }

    private SwitchoverReport report() {
        return fixture.journalStore
                .requests()
                .switchover()
                .map(SwitchoverRequest::report)
                .orElseThrow();
    }

    private SwitchoverReport.Check check(String name) {
        return report().checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String host(String node) {
        return context.spec().nodeOrThrow(node).host();
    }

    private static List<@Nullable String> row(@Nullable String... values) {
        return Arrays.asList(values);
    }

    private final class Node extends FakeSession {
        private final String host;

        Node(String host) {
            this.host = host;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (sql.contains("pg_subscription")) {
                return new Rows(List.of("name", "database", "enabled"), subscriptions);
            }
            if (sql.equals("show shared_preload_libraries")) {
                return new Rows(List.of("shared_preload_libraries"), List.of(row(libraries)));
            }
            if (sql.contains("replay_lsn is not null")) {
                return new Rows(List.of("name", "address"), standbys);
            }
            if (sql.equals("checkpoint")) {
                checkpoints.add(host);
                checkpointDone.join();
            } else if (!sql.matches("select pg_(current_wal_flush|last_wal_replay)_lsn.*")) {
                throw new NodeException(NodeException.Kind.SQL, null, FIRST_STEP);
            }
            return new Rows(List.of("value"), List.of(row("t")));
        }
    }
}
