package io.pgbaton.coordinator.maintenance;

import static io.pgbaton.coordinator.decider.DeciderFixture.seen;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.AlertRouter;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.alerts.AlertBoard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejoinRestartsTest {

    private static final String FENCED = "ANY 1 (\"pgbaton_fenced_4\")";

    private final List<Event> reported = new CopyOnWriteArrayList<>();
    @TempDir private Path directory;

    @Test
    void shouldRestartAFencedPrimaryThatStillRuns() {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg1")).exists());
        assertThat(reported).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5, false", "61, true"})
    void shouldLeaveANodeThatHasHandedOverAMinuteToStop(int secondsAgo, boolean restarted) {
        // Given
        List<Runnable> started = new ArrayList<>();
        RejoinRestarts restarts = restarts("", new NodeRestarts(System::nanoTime, started::add));
        Topology sealed =
                new Topology(
                        new Epoch(4),
                        "pg2",
                        topology().rule(),
                        null,
                        2,
                        Instant.now().minusSeconds(secondsAgo),
                        "switchover");
        SwitchoverRequest request =
                SwitchoverRequest.request("id", "pg1", null, null, false, Instant.EPOCH)
                        .beforeStop()
                        .running(new Epoch(4), new SwitchoverReport("pg1", "pg2", List.of()));

        // When
        restarts.restartNodesThatMustRejoin(
                sealed,
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.of(request));

        // Then
        assertThat(started).hasSize(restarted ? 1 : 0);
    }

    @Test
    void shouldAlertOnceIfNoRestartCommandIsConfigured() {
        // Given
        RejoinRestarts restarts = restarts("");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        await().untilAsserted(() -> assertThat(reported).hasSize(1));
        assertThat(reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        alert -> {
                            assertThat(alert.alert()).isEqualTo("restart-needed");
                            assertThat(alert.text()).contains("pgbaton node prepare --node pg1");
                        });
    }

    @Test
    void shouldReportThatTheCommandFailed() {
        // Given
        RejoinRestarts restarts = restarts("restart: { command: [\"false\", \"{node}\"] }");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        await().untilAsserted(() ->
                assertThat(reported)
                        .singleElement()
                        .isInstanceOfSatisfying(
                                AlertOpened.class,
                                alert -> assertThat(alert.text()).contains("status 1")));
    }

    @Test
    void shouldResolveTheAlertWhenItFollows() {
        // Given
        RejoinRestarts restarts = restarts("");
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());
        await().untilAsserted(() -> assertThat(reported).hasSize(1));

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", standby("pgbaton_4_pg1")),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", standby("pgbaton_4_pg1")),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        await().until(() -> reported.size() > 1);
        assertThat(reported.subList(1, reported.size()))
                .singleElement()
                .isInstanceOf(AlertResolved.class);
    }

    /** With two switchovers within a minute, the same node can be the old primary twice. */
    @Test
    void shouldNotDelayTheNextRestartOfANodeThatHadRejoined() throws IOException {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());
        await().untilAsserted(() -> assertThat(directory.resolve("pg1")).exists());
        Files.delete(directory.resolve("pg1"));

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", standby("pgbaton_4_pg1")),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg1")).exists());
    }

    /** H5: in a two-node cluster, no other node could acknowledge the marker. */
    @Test
    void shouldRestartAFencedPrimaryThatAPromotedCandidateWaitsFor() {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");
        Journal promoting =
                Journal.begin(new Epoch(5), 1, Journal.Kind.FAILOVER, "pg1", "dead", Instant.EPOCH)
                        .withCandidate(candidate("pg1"), Map.of());

        // When
        restarts.restartVotersForSeal(
                promoting, topology(), List.of(), seen("pg1", primary(FENCED, true)));
        boolean early = Files.exists(directory.resolve("pg1"));
        restarts.restartVotersForSeal(
                sealing("pg1"), topology(), List.of(), seen("pg1", primary(FENCED, true)));

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg1")).exists());
        assertThat(early).isFalse();
    }

    /** With {@code ask}, the node waits for an operator also before the seal. */
    @Test
    void shouldNameTheCommandThatPermitsARecloneBeforeTheSeal() {
        // Given
        RejoinRestarts restarts =
                restarts(
                        "restart: { command: [\"true\", \"{node}\"] }\n  rejoin: { reclone: ask }");

        // When
        restarts.restartVotersForSeal(
                sealing("pg1"), topology(), List.of(), seen("pg1", primary(FENCED, true)));

        // Then
        await().untilAsserted(() -> assertThat(reported).hasSize(1));
        assertThat(reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        alert ->
                                assertThat(alert.text())
                                        .contains("--node pg1 --data DIRECTORY --reclone"));
    }

    /** H5: the voter has more WAL than the candidate, and its acknowledgement is needed. */
    @Test
    void shouldRestartAVoterThatDivergedFromAPromotedCandidate() {
        // Given
        RejoinRestarts restarts =
                restarts(
                        "restart: { command: [touch, \""
                                + directory
                                + "/{node}\"] }\n  rejoin: { reclone: automatic }");
        Journal sealing = sealing("pg3");
        EpochRecord record =
                new EpochRecord(
                        new Epoch(5),
                        EpochRecord.Outcome.BEGUN,
                        candidate("pg3").rule(),
                        null,
                        List.of("pg3"));

        // When
        restarts.restartVotersForSeal(sealing, topology(), List.of(), seen("pg3", standby("")));
        boolean unrecorded = Files.exists(directory.resolve("pg3"));
        restarts.restartVotersForSeal(
                sealing, topology(), List.of(record), seen("pg3", standby("")));

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg3")).exists());
        assertThat(unrecorded).isFalse();
    }

    /**
     * H7: the candidate was abandoned, and the old primary's re-adoption cannot be sealed without
     * it.
     */
    @Test
    void shouldRestartACandidateThatWasKilledInMidPromotionAndStarted() {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");
        Journal readopting =
                Journal.begin(new Epoch(6), 1, Journal.Kind.FAILOVER, "pg2", "dead", Instant.EPOCH)
                        .withPhase(RecoveryPhase.READOPTING);
        QuorumRule own = new QuorumRule(new Epoch(5), "pg3", new TreeSet<>(List.of("pg1")), 1);
        EpochRecord given =
                new EpochRecord(
                        new Epoch(5), EpochRecord.Outcome.ABANDONED, own, null, List.of("pg3"));

        // When
        restarts.restartVotersForSeal(
                readopting, topology(), List.of(), seen("pg3", primary("ANY 1 (\"pg1\")", false)));
        boolean neverChosen = Files.exists(directory.resolve("pg3"));
        restarts.restartVotersForSeal(
                readopting,
                topology(),
                List.of(given),
                seen("pg3", primary("ANY 1 (\"pg1\")", false)));

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg3")).exists());
        assertThat(neverChosen).isFalse();
    }

    @Test
    void shouldRestartADivergedStandbyIfItsDataMayBeReplaced() {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(), seen("pg3", standby("")), Set.of("pg3"), List::of, Optional.empty());

        // Then
        await().untilAsserted(() -> assertThat(directory.resolve("pg3")).exists());
        assertThat(reported).isEmpty();
    }

    @Test
    void shouldAskAnOperatorIfAStandbysDataMayNotBeReplaced() {
        // Given
        RejoinRestarts restarts =
                restarts(
                        "restart: { command: [touch, \""
                                + directory
                                + "/{node}\"] }\n  rejoin: { reclone: ask }");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(), seen("pg3", standby("")), Set.of("pg3"), List::of, Optional.empty());

        // Then
        await().untilAsserted(() -> assertThat(reported).hasSize(1));
        assertThat(reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        alert ->
                                assertThat(alert.text())
                                        .contains(
                                                "pg3 cannot follow the primary with its current data",
                                                "--node pg3 --data DIRECTORY --reclone"));
        assertThat(directory).isEmptyDirectory();
    }

    private static Journal sealing(String voter) {
        return Journal.begin(new Epoch(5), 1, Journal.Kind.FAILOVER, "pg1", "dead", Instant.EPOCH)
                .withCandidate(candidate(voter), Map.of())
                .withPhase(RecoveryPhase.SEALING);
    }

    private static Journal.Candidate candidate(String voter) {
        QuorumRule rule = new QuorumRule(new Epoch(5), "pg2", new TreeSet<>(List.of(voter)), 1);
        return new Journal.Candidate("pg2", rule, new Fork(1, new Lsn(1000), null));
    }

    @Test
    void shouldLeaveAllOtherNodesAlone() {
        // Given
        RejoinRestarts restarts =
                restarts("restart: { command: [touch, \"" + directory + "/{node}\"] }");

        // When
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg2", primary("ANY 1 (\"pg3\")", false)),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg2", primary(FENCED, true)),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg3", standby("pgbaton_4_pg3")),
                Set.of(),
                List::of,
                Optional.empty());
        restarts.restartNodesThatMustRejoin(
                topology(),
                seen("pg1", primary("ANY 1 (\"pg2\")", false)),
                Set.of(),
                List::of,
                Optional.empty());

        // Then
        assertThat(directory).isEmptyDirectory();
        assertThat(reported).isEmpty();
    }

    private RejoinRestarts restarts(String more) {
        return restarts(more, NodeRestarts.onThreads());
    }

    private RejoinRestarts restarts(String more, NodeRestarts runner) {
        AlertBoard alerts = new AlertBoard(new MemoryStore(), "orders", null, reported::add);
        Clock clock = Clock.systemUTC();
        return new RejoinRestarts(
                TestContexts.recovery(
                        ClusterFiles.orders("pg%d", "10.0.0.%d", "  " + more + "\n"),
                        (address, login, timeout) -> {
                            throw new NodeException(NodeException.Kind.REFUSED, null, "refused");
                        },
                        step -> {},
                        Timing.DEFAULT,
                        new AlertRouter(alerts, reported::add, clock),
                        clock),
                runner);
    }

    /** Returns a topology of epoch 4 with pg2 as the primary. */
    private static Topology topology() {
        QuorumRule rule = new QuorumRule(new Epoch(4), "pg2", new TreeSet<>(List.of("pg3")), 1);
        return new Topology(new Epoch(4), "pg2", rule, null, 2, Instant.EPOCH, "switchover");
    }

    private static NodeState primary(String names, boolean readOnly) {
        return state(false, readOnly, names, null);
    }

    private static NodeState standby(String slot) {
        return state(
                true,
                false,
                "ANY 1 (\"pgbaton_none\")",
                new NodeState.Receiver("streaming", "10.0.0.2", 5432, slot, 10L));
    }

    private static NodeState state(
            boolean standby,
            boolean readOnly,
            String names,
            NodeState.@Nullable Receiver receiver) {
        return new NodeState(
                standby, 1, null, null, null, false, readOnly, names, null, "7000", 170011,
                List.of(), receiver, List.of(), Map.of(), null, null, null, null, null);
    }
}
