package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.RestartRequest.State;
import io.pgbaton.cluster.domain.request.RestartRequest.Step;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.NextStarts;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RollingRestartsTest {

    @TempDir private Path directory;
    private final NextStarts starts = new NextStarts();
    private DeciderFixture fixture = new DeciderFixture("");
    private RollingRestarts restarts = restarts();
    private Topology topology = fixture.topology("pg1");

    @BeforeEach
    void restartable() {
        open("restart: { command: [touch, \"" + directory + "/{node}\"] }");
    }

    private void open(String more) {
        fixture = new DeciderFixture("  " + more + "\n").healthy();
        restarts = restarts();
    }

    @Test
    void shouldRestartAStandbyAndWaitUntilItIsBack() {
        // Given
        fixture.answers("pg2", DeciderFixture.standby("pg2", "max_connections"));
        ask(null, false);

        // When
        look(2);
        await().untilAsserted(() -> {
            look(1);
            assertThat(directory.resolve("pg2")).exists();
        });

        // Then
        assertThat(request().current().orElseThrow().step()).isEqualTo(Step.RESTARTING);

        // When
        fixture.answers("pg2", DeciderFixture.standby("pg2"));
        await().untilAsserted(() -> {
            look(1);
            assertThat(request().state()).isEqualTo(State.DONE);
        });

        // Then
        assertThat(directory.resolve("pg3")).doesNotExist();
        assertThat(directory.resolve("pg1")).doesNotExist();
    }

    @Test
    void shouldSwitchOverFromThePrimaryLast() {
        // Given
        fixture.answers("pg1", DeciderFixture.primary("shared_buffers"));
        ask(null, false);

        // When
        look(3);

        // Then
        SwitchoverRequest asked = fixture.journalStore.requests().switchover().orElseThrow();
        assertThat(asked.waiting()).isTrue();
        assertThat(asked.author()).isEqualTo("ann, for a restart");
        assertThat(directory.resolve("pg1")).doesNotExist();

        // When
        fixture.journalStore.requests().storeResult(ended(asked, "pg2"));
        topology = fixture.topology("pg2");
        fixture.answers("pg2", DeciderFixture.primary());
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldSkipAPrimaryThatAnotherMajorVersionReplicatesFrom() {
        // Given
        fixture.answers("pg1", DeciderFixture.primary("shared_buffers"));
        fixture.journalStore
                .requests()
                .storeResult(
                        MajorUpgrade.request("1", "ann", Instant.EPOCH, 17, 18, "", "pg2-18", "pg1")
                                .withState(MajorUpgrade.State.FOLLOWING, null));
        ask(null, false);

        // When
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().answer())
                .contains(
                        "the PostgreSQL 18 servers can replicate only from pg1",
                        "pgbaton major-upgrade cancel");
    }

    @Test
    void shouldStopIfTheSwitchoverIsAborted() {
        // Given
        fixture.answers("pg1", DeciderFixture.primary("shared_buffers"));
        ask(null, false);
        look(3);

        // When
        fixture.journalStore
                .requests()
                .storeResult(
                        ended(fixture.journalStore.requests().switchover().orElseThrow(), "pg1"));
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.STOPPED);
        assertThat(request().answer()).contains("ROLLED_BACK", "pool rw did not pause");
    }

    @Test
    void shouldStopIfTheCommandFails() {
        // Given
        open("restart: { command: [\"false\", \"{node}\"] }");
        ask("pg3", false);

        // When
        await().untilAsserted(() -> {
            look(1);
            assertThat(request().state()).isEqualTo(State.STOPPED);
        });

        // Then
        assertThat(request().answer())
                .isEqualTo("pg3 was not restarted: restart.command exited with status 1");
    }

    @Test
    void shouldStopIfANodeDoesNotComeBack() {
        // Given
        ask("pg3", false);
        look(2);
        fixture.answers("pg3", DeciderFixture.cutOff());

        // When
        fixture.pass(Duration.ofMinutes(3));
        await().untilAsserted(() -> {
            look(1);
            assertThat(request().state()).isEqualTo(State.STOPPED);
        });

        // Then
        assertThat(request().answer())
                .isEqualTo("pg3 did not come back: pg3 does not stream from pg1");
    }

    @Test
    void shouldNotRestartANodeWhileAnotherIsOutOfService() {
        // Given
        fixture.answers("pg2", DeciderFixture.standby("pg2", "max_connections"));
        ask(null, false);
        look(1);
        fixture.answers("pg3", DeciderFixture.cutOff());

        // When
        look(3);

        // Then
        assertThat(request().current().orElseThrow().step()).isEqualTo(Step.WAITS);

        // When
        fixture.pass(Duration.ofMinutes(3));
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.STOPPED);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldBeginOnceADisturbanceHasPassed() {
        // Given
        fixture.refuses("pg1");
        ask("pg2", false);
        look(3);
        assertThat(request().waiting()).isTrue();

        // When
        fixture.healthy();
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldRefuseIfADisturbanceLasts() {
        // Given
        fixture.refuses("pg1");
        ask("pg2", false);

        // When
        fixture.pass(Duration.ofSeconds(11));
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
    }

    @Test
    void shouldRefuseWithoutACommandAndOnHold() {
        // Given
        open("restart: { command: [\"true\", \"{node}\"] }");
        fixture.journalStore
                .requests()
                .hold(new Hold(Hold.Kind.OPERATOR, "bob", "racks", DeciderFixture.NOW, null));
        ask(null, false);

        // When
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().answer()).isEqualTo("held by bob: racks");

        // When
        fixture = new DeciderFixture("").healthy();
        restarts = restarts();
        ask(null, false);
        look(1);

        // Then
        assertThat(request().answer()).isEqualTo("the cluster file has no restart.command");
    }

    @Test
    void shouldOnlyShowWhatItWouldDoOnADryRun() {
        // Given
        fixture.answers("pg2", DeciderFixture.standby("pg2", "max_connections"));
        ask(null, true);

        // When
        look(3);

        // Then
        assertThat(request().state()).isEqualTo(State.CHECKED);
        assertThat(request().stops())
                .extracting(RestartRequest.RestartStep::node)
                .containsExactly("pg2");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldEndImmediatelyIfNoRestartIsPending() {
        // Given
        ask(null, false);

        // When
        look(1);

        // Then
        assertThat(request().state()).isEqualTo(State.DONE);
        assertThat(request().answer()).isEqualTo("no setting is pending a restart");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseToStopANodeThatCannotStartAgain(boolean dryRun) {
        // Given
        starts.configure("max_connections", "100", "pg1", "pg2", "pg3");
        ask("pg2", dryRun);

        // When
        look(3);

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().answer()).contains("Restart the primary first");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg1", "pg2"})
    void shouldCheckANodeAgainBeforeItsTurn(String node) {
        // Given
        ask(node, false);
        look(1);
        starts.configure("hot_standby", "off", node);

        // When
        look(3);

        // Then
        assertThat(request().state()).isEqualTo(State.STOPPED);
        assertThat(request().answer()).startsWith(node + " would not come back");
        assertThat(directory).isEmptyDirectory();
        assertThat(fixture.journalStore.requests().switchover()).isEmpty();
    }

    @Test
    void shouldRefuseWhileANodeCannotBeChecked() {
        // Given: every connection is refused
        restarts =
                new RollingRestarts(
                        fixture.context,
                        fixture.journalStore,
                        NodeRestarts.onThreads(),
                        NodeActivity.UNOBSERVED);
        ask("pg2", false);

        // When
        await().until(() -> {
            look(1);
            return request().hasEnded();
        });

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().answer())
                .isEqualTo("cannot check whether the nodes would start again: refused");
    }

    private RollingRestarts restarts() {
        return new RollingRestarts(
                fixture.context,
                fixture.journalStore,
                NodeRestarts.onThreads(),
                NodeActivity.UNOBSERVED,
                () -> CompletableFuture.completedFuture(starts.now()));
    }

    private void ask(@Nullable String node, boolean dryRun) {
        fixture.journalStore
                .requests()
                .storeResult(RestartRequest.request("1", "ann", node, dryRun, DeciderFixture.NOW));
    }

    private void look(int rounds) {
        for (int i = 0; i < rounds && !request().hasEnded(); i++) {
            restarts.advance(topology, fixture.judgement(topology), fixture.evidence());
        }
    }

    private RestartRequest request() {
        return fixture.journalStore.requests().restart().orElseThrow();
    }

    private SwitchoverRequest ended(SwitchoverRequest asked, String primary) {
        SwitchoverReport report = new SwitchoverReport("pg1", "pg2", List.of());
        return asked.running(new Epoch(5), report)
                .ended(fixture.topology(primary), "pool rw did not pause");
    }
}
