package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.domain.request.RestartRequest.State;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.NextStarts;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the rolling restart that lowers a limit, and in particular when its hold ends. */
class InPlaceRestartTest {

    private static final String LIMIT = "max_connections";

    private final NextStarts starts = new NextStarts().configure(LIMIT, "100", "pg1", "pg2", "pg3");
    private DeciderFixture fixture = new DeciderFixture("");
    private RollingRestarts restarts = restarts();
    private final Topology topology = fixture.topology("pg1");

    @Test
    void shouldHoldFailoversOnlyUntilThePrimaryIsBack() {
        // When
        begin("true");

        // Then
        assertThat(request().stops()).extracting(RestartStep::node).containsExactly("pg1", "pg2");
        assertThat(hold().orElseThrow().until()).isNotNull();
        assertThat(fixture.journalStore.requests().switchover()).isEmpty();

        // When
        await().until(() -> {
            fixture.answers("pg1", DeciderFixture.primary());
            advance();
            return hold().isEmpty();
        });

        // Then
        assertThat(request().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldAllowAFailoverAtOnceIfThePrimaryIsSilent() {
        // Given
        begin("true");

        // When
        restarts.releaseIfPrimaryFailed(topology, judgement(new Verdict.Silent()));

        // Then
        assertThat(hold()).isEmpty();
        assertThat(request().answer()).isEqualTo("pg1 did not come back: it is silent");
    }

    @Test
    void shouldAllowAFailoverIfTheCommandFails() {
        // Given
        begin("false");

        // When
        await().until(() -> {
            restarts.releaseIfPrimaryFailed(topology, judgement(new Verdict.Dead()));
            return hold().isEmpty();
        });

        // Then
        assertThat(request().state()).isEqualTo(State.STOPPED);
    }

    @Test
    void shouldWaitForADeadPrimaryOnlyWhileTheRestartExplainsIt() {
        // Given
        Duration longAgo = InPlaceRestart.STARTUP_TIMEOUT.plusSeconds(1);
        NodeRestarts.Ended ended = new NodeRestarts.Ended(longAgo, Optional.empty());

        // Then
        assertThat(InPlaceRestart.commandFailure(new Verdict.Dead(), Optional.empty())).isEmpty();
        assertThat(InPlaceRestart.commandFailure(new Verdict.Dead(), Optional.of(ended)))
                .isPresent();
    }

    @Test
    void shouldKeepAHoldThatAnOperatorHasSetMeanwhile() {
        // Given
        begin("true");
        Hold own = new Hold(Hold.Kind.OPERATOR, "ann", "storage work", DeciderFixture.NOW, null);
        fixture.journalStore.requests().hold(own);

        // When
        restarts.releaseIfPrimaryFailed(topology, judgement(new Verdict.Silent()));

        // Then
        assertThat(hold()).contains(own);
    }

    @Test
    void shouldWaitForTheSilentPodOfAPrimaryOnlyForALimitedTime() {
        // Given
        beginWithPods();
        Judgement silent = judgement(new Verdict.Silent());

        // When
        restarts.releaseIfPrimaryFailed(topology, silent);
        fixture.pass(InPlaceRestart.POD_REPLACEMENT);
        restarts.releaseIfPrimaryFailed(topology, silent);

        // Then
        assertThat(request().current().orElseThrow().inPlace()).isTrue();
        assertThat(hold()).isPresent();

        // When
        fixture.pass(Duration.ofSeconds(1));
        restarts.releaseIfPrimaryFailed(topology, silent);

        // Then
        assertThat(hold()).isEmpty();
        assertThat(request().state()).isEqualTo(State.STOPPED);
    }

    private void beginWithPods() {
        RecoveryContext base = fixture.healthy().context;
        NodeRestart pods =
                new NodeRestart() {
                    @Override
                    public Optional<String> unavailableReason() {
                        return Optional.empty();
                    }

                    @Override
                    public Duration maxDuration() {
                        return Duration.ofMinutes(10);
                    }

                    @Override
                    public Optional<String> run(ClusterSpec.Node node) {
                        return Optional.empty();
                    }

                    @Override
                    public boolean replacesPod() {
                        return true;
                    }
                };
        restarts =
                new RollingRestarts(
                        TestContexts.recovery(
                                base.spec(),
                                base.dialer(),
                                base.guard(),
                                base.timing(),
                                base.events(),
                                base.clock(),
                                pods),
                        fixture.journalStore,
                        NodeRestarts.onThreads(),
                        NodeActivity.UNOBSERVED,
                        () -> CompletableFuture.completedFuture(starts.now()));
        requestRestart();
    }

    private void begin(String program) {
        fixture =
                new DeciderFixture("  restart: { command: [\"" + program + "\", \"{node}\"] }\n")
                        .healthy();
        restarts = restarts();
        requestRestart();
    }

    private void requestRestart() {
        fixture.answers("pg1", DeciderFixture.primary(LIMIT));
        fixture.answers("pg2", DeciderFixture.standby("pg2", LIMIT));
        fixture.journalStore
                .requests()
                .storeResult(RestartRequest.request("1", "ann", null, false, DeciderFixture.NOW));
        advance();
        advance();
    }

    private void advance() {
        restarts.advance(topology, fixture.judgement(topology), fixture.evidence());
    }

    private RollingRestarts restarts() {
        return new RollingRestarts(
                fixture.context,
                fixture.journalStore,
                NodeRestarts.onThreads(),
                NodeActivity.UNOBSERVED,
                () -> CompletableFuture.completedFuture(starts.now()));
    }

    private static Judgement judgement(Verdict verdict) {
        return new Judgement(verdict, Map.of(), "", List.of(), false, false, Set.of());
    }

    private Optional<Hold> hold() {
        return fixture.journalStore.requests().hold();
    }

    private RestartRequest request() {
        return fixture.journalStore.requests().restart().orElseThrow();
    }
}
