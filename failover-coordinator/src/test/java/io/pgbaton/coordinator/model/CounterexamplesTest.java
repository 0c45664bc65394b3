package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that each known way to lose a commit (V1 to V15) occurs when its fix is disabled, and not
 * otherwise. The production code is the same in both cases: the model disables a fix by giving
 * false responses (docs/design/model.md).
 */
class CounterexamplesTest {

    private static final WorldSetup FOUR = WorldSetup.of(4, 1);

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    /** V1: v has promised epoch 2 and was promoted, and then restarts as a voter of epoch 1. */
    @Test
    void shouldNotPrepareANodeAgainstItsPromise() {
        lostWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    unsentCommit(scenario).begin(Task.What.RECOVER, "");
                    scenario.until(RecoveryPhase.PROMOTING).unblock().block("TOPOLOGY").run();
                    scenario.event(Move.Event.KILLED, "v").unblock();
                    scenario.event(Move.Event.PREPARED, "v").run();
                },
                Fix.PREPARE_HEEDS_PROMISE);
    }

    /**
     * V2: the previous decider's statement "x follows p" arrives after x has been revoked, and x
     * then restarts.
     */
    @Test
    void shouldTerminateStatementsSentByAnEarlierDecider() {
        lostWithout(
                FOUR,
                scenario -> {
                    scenario.detached("x");
                    unsentCommit(scenario).block("#1", "-> p").begin(Task.What.REPAIR, "x").run();
                    scenario.deposed(RunningTask.State.STOPPED);
                    scenario.begin(Task.What.RECOVER, "").until(w -> w.nodes[3].paused);
                    flushedByXAlone(scenario.unblock()).block("#2 revoke-x").run();
                    flushedByXAlone(scenario.unblock()).until(RecoveryPhase.PROMOTING);
                    scenario.event(Move.Event.KILLED, "x").event(Move.Event.STARTS, "x");
                    scenario.unblock().block("#2").run();
                    scenario.unblock().run();
                },
                Fix.SESSIONS_END_OTHERS);
    }

    /** V3: x loses its promise when it is repointed to v, and then accepts a decider of epoch 1. */
    @Test
    void shouldNotForgetAPromise() {
        lostWithout(
                FOUR,
                scenario -> {
                    scenario.detached("x");
                    unsentCommit(scenario).block("#1", "connects to x");
                    scenario.begin(Task.What.REPAIR, "x").run();
                    scenario.deposed(RunningTask.State.GOES_ON);
                    scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
                    scenario.unblock().block("#1").block("connects to its primary: x").run();
                    scenario.unblock().run();
                },
                Fix.PROMISE_STAYS);
    }

    /**
     * V4: two deciders work in the same epoch, and the earlier one weakens the rule after the later
     * one has set it.
     */
    @Test
    void shouldRefuseAnEarlierDeciderOfTheSameEpoch() {
        lostWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.block("#1", "connects to p (control)");
                    scenario.changeRule("1", "v", "w", "x").run();
                    scenario.deposed(RunningTask.State.GOES_ON);
                    scenario.changeRule("1", "v", "w", "x").run();
                    scenario.changeRule("2", "v", "w", "x").run();
                    scenario.unblock().run();
                    acknowledgedByV(scenario, "nothing else");
                    recoveredWithoutV(scenario);
                },
                Fix.TOKENS_COUNT);
    }

    /**
     * V5: x has no WAL receiver at the moment, but its startup process has not yet loaded the empty
     * {@code primary_conninfo}.
     */
    @Test
    void shouldNotTreatAMissingWalReceiverAsARevocation() {
        lostWithout(
                FOUR.lagging(WorldSetup.Lag.STARTUP),
                scenario -> {
                    unsentCommit(scenario).block("startup process reads its files: x");
                    scenario.block("connects to its primary: x").block("PROMOTING");
                    scenario.begin(Task.What.RECOVER, "");
                    scenario.until(w -> w.nodes[3].upstream.conninfo().isEmpty());
                    scenario.event(Move.Event.LOSES_STREAM, "x").run();
                    scenario.unblock().block("startup process reads its files: x");
                    scenario.block("#1").run();
                    scenario.unblock().run();
                },
                Fix.HANDSHAKE);
    }

    /**
     * V5: a session on x has reloaded the configuration, but the postmaster has not yet [T12, T13].
     */
    @Test
    void shouldNotTreatASessionsReloadAsThePostmastersReload() {
        lostWithout(
                FOUR,
                scenario -> {
                    unsentCommit(scenario).block("postmaster reads its files: x");
                    scenario.block("connects to its primary: x").block("PROMOTING");
                    scenario.begin(Task.What.RECOVER, "");
                    scenario.until(w -> w.nodes[3].reloadAsked);
                    scenario.event(Move.Event.LOSES_STREAM, "x").run();
                    scenario.unblock().block("postmaster reads its files: x");
                    scenario.block("#1").run();
                    scenario.unblock().run();
                },
                Fix.POSTMASTER_ASKED);
    }

    /** V6: v's walsender releases a commit under a rule that is no longer the current one. */
    @Test
    void shouldConfirmARuleOnEveryWalsender() {
        lostWithout(
                FOUR.lagging(WorldSetup.Lag.WALSENDERS),
                scenario -> {
                    unsentCommit(scenario).block("walsender reads its files");
                    scenario.changeRule("2", "v", "w", "x").run();
                    acknowledgedByV(scenario, "walsender reads its files");
                    recoveredWithoutV(scenario);
                },
                Fix.RULE_CONFIRMED);
    }

    /**
     * V7: a commit that was waiting during a rule change is acknowledged only by a standby that is
     * no longer a voter.
     */
    @Test
    void shouldWriteAMarkerBeforeARuleBecomesCurrent() {
        lostWithout(
                FOUR,
                scenario -> {
                    flushedByXAlone(scenario).event(Move.Event.COMMITS, "p").run();
                    scenario.changeRule("1", "v", "w").run();
                    scenario.block("revoke-x connects").begin(Task.What.RECOVER, "");
                    scenario.until(RecoveryPhase.PROMOTING).unblock().run();
                },
                Fix.RULE_CONFIRMED);
    }

    /** V7: a commit is acknowledged under the weaker rule while that rule is still pending. */
    @Test
    void shouldCountARuleThatIsPending() {
        lostWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.changeRule("1", "v", "w", "x");
                    scenario.until(w -> w.nodes[0].names.n() == 1);
                    acknowledgedByV(scenario, "#1");
                    scenario.deposed(RunningTask.State.STOPPED);
                    recoveredWithoutV(scenario);
                },
                Fix.PENDING_COUNTS);
    }

    /**
     * V8: the old primary acknowledges more commits after the switchover has read the end of its
     * WAL.
     */
    @Test
    void shouldFenceBeforeTheEndOfWalIsRead() {
        lostInASwitchover(Fix.STANDSTILL_FENCES);
    }

    /** V8: the fence is written to the configuration file, but no process has loaded it. */
    @Test
    void shouldProveTheFenceOnEveryWalsender() {
        lostInASwitchover(Fix.STANDSTILL_PROVEN);
    }

    private static void lostInASwitchover(Fix fix) {
        lostWithout(
                FOUR,
                scenario -> {
                    scenario.block("postmaster reads its files: p").block("revoke-");
                    scenario.begin(Task.What.SWITCH_OVER, "w").run();
                    scenario.event(Move.Event.COMMITS, "p");
                    scenario.block("flushes the next record: w");
                    scenario.block("flushes the next record: x").run();
                    scenario.unblock().block("flushes the next record");
                    scenario.block("revoke-v connects").until(RecoveryPhase.PROMOTING);
                    scenario.unblock().run();
                },
                fix,
                Fix.RULES_IN_SWITCHOVER);
    }

    /**
     * V9: v was killed in mid-promotion and is writable on the old timeline, and w is repointed to
     * it.
     */
    @Test
    void shouldNotTreatAWritableNodeAsPromoted() {
        lostWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(w -> w.nodes[1].promoting);
                    scenario.event(Move.Event.DIES_PROMOTING, "v").run();
                    scenario.event(Move.Event.STARTS, "v").event(Move.Event.COMMITS, "v");
                    scenario.begin(Task.What.RESUME, "").block("insert into").run();
                    scenario.unblock().run();
                },
                Fix.SWITCH_SEEN);
    }

    /**
     * V10: v is promoted, and then w without a majority. y, which is on v's timeline 2, is
     * repointed to w's timeline 2. The comparison of markers (V11) also prevents this.
     */
    @Test
    void shouldRevokeAMajority() {
        lostWithout(
                WorldSetup.of(5, 2).voters("v", "w"),
                CounterexamplesTest::twoPromotions,
                Fix.MAJORITY,
                Fix.MARKERS_COMPARED);
    }

    /** V11: two nodes create timeline 2, as in V10, but the second promotion is valid. */
    @Test
    void shouldCompareEpochMarkers() {
        lostWithout(
                WorldSetup.of(5, 2).voters("v", "w", "x"),
                CounterexamplesTest::twoPromotions,
                Fix.MARKERS_COMPARED);
    }

    /** V12: only x has a commit, and an old copy of x responds at x's address. */
    @Test
    void I16_shouldNotMistakeACopyForTheNode() {
        lostWithout(
                WorldSetup.of(4, 1).withCopies(),
                scenario -> {
                    flushedByXAlone(scenario).event(Move.Event.COMMITS, "p").run();
                    scenario.event(Move.Event.KILLED, "p").redirect("x");
                    scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
                    scenario.unblock().run();
                },
                Fix.SERVERS_IDENTIFIED);
    }

    /**
     * V13: w has v's marker, and y and z have a commit that x acknowledged before x's own marker.
     */
    @Test
    void I5_shouldNotPreferTheMarkerOfASupersededCandidate() {
        // Given
        Scenario off = twoLostCandidates(WorldSetup.of(6, 3).without(Fix.BRANCHES_COMPARED));
        Scenario on = twoLostCandidates(WorldSetup.of(6, 3));

        // When
        RecoveryWithoutFaults.End without = off.healed("v", "x");
        RecoveryWithoutFaults.End with = on.healed("v", "x");

        // Then
        assertThat(without.world().violation).as(off.description()).contains("on different lines");
        assertThat(with.world().violation).as(on.description()).isNull();
        assertThat(with.serves()).as(on.description() + with.steps()).isTrue();
    }

    /** V14: p was replaced, and comes back while etcd and the other nodes are unreachable. */
    @Test
    void shouldNotStartAPrimaryWithoutEtcdWhileANodeIsUnreachable() {
        lostWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();
                    scenario.event(Move.Event.KILLED, "v").event(Move.Event.KILLED, "w");
                    scenario.event(Move.Event.PREPARED_WITHOUT_ETCD, "p");
                },
                Fix.EVERY_NODE_RESPONDS);
    }

    /** V12, V14: v was promoted, and an old copy of v responds to p. */
    @Test
    void I16_shouldNotStartAPrimaryWithoutEtcdOnTheWordOfACopy() {
        lostWithout(
                WorldSetup.of(2, 1).withCopies(),
                scenario -> {
                    scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();
                    scenario.redirect("v")
                            .event(Move.Event.PREPARED_WITHOUT_ETCD, "p")
                            .redirect("v");
                },
                Fix.SERVERS_IDENTIFIED);
    }

    @Test
    void shouldLoseNothingIfAPrimaryStartsWithoutEtcdWhileAFailoverBegins() {
        // Given
        Scenario scenario = Scenario.in(WorldSetup.of(3, 1)).event(Move.Event.KILLED, "p");
        scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.REVOKING);

        // When
        boolean started = scenario.event(Move.Event.PREPARED_WITHOUT_ETCD, "p").world().nodes[0].up;
        scenario.event(Move.Event.COMMITS, "p").run();

        // Then
        assertThat(started).as(scenario.description()).isTrue();
        assertThat(scenario.violation()).as(scenario.description()).isEmpty();
        assertThat(scenario.healed().serves()).as(scenario.description()).isTrue();
    }

    private static Scenario twoLostCandidates(WorldSetup setup) {
        Scenario scenario = Scenario.in(setup).event(Move.Event.KILLED, "p");
        List.of("x", "y", "z").forEach(node -> scenario.block("flushes the next record: " + node));
        scenario.beginIfAllowed(Task.What.RECOVER).run();
        scenario.event(Move.Event.KILLED, "v").event(Move.Event.KILLED, "w").unblock();
        scenario.block("insert into").beginIfAllowed(Task.What.ABANDON).run();
        scenario.event(Move.Event.COMMITS, "x").run();
        scenario.event(Move.Event.KILLED, "x").deposed(RunningTask.State.STOPPED).unblock();
        return scenario.event(Move.Event.STARTS, "w").beginIfAllowed(Task.What.ABANDON).run();
    }

    /**
     * Plays two promotions. v is promoted in epoch 2, and only y follows it. Both are killed, w is
     * promoted in epoch 3, and x follows w. Then y comes back.
     */
    private static void twoPromotions(Scenario scenario) {
        scenario.block("revoke-y").block("repoint-w").block("connects to x").block("insert into");
        scenario.begin(Task.What.RECOVER, "").run();
        scenario.deposed(RunningTask.State.STOPPED);
        scenario.event(Move.Event.KILLED, "v").event(Move.Event.KILLED, "y").unblock();
        int weakest = CallResponses.variants(scenario.world(), Task.What.ABANDON) - 1;
        scenario.begin(Task.What.ABANDON, "", weakest).run();
        scenario.event(Move.Event.STARTS, "y").begin(Task.What.REPAIR, "y").run();
    }

    /** Commits on p, and blocks replication of the commit until the scenario is released. */
    private static Scenario unsentCommit(Scenario scenario) {
        return scenario.block("flushes the next record").event(Move.Event.COMMITS, "p");
    }

    /** Lets p's commits be replicated only to x. */
    private static Scenario flushedByXAlone(Scenario scenario) {
        scenario.block("flushes the next record: v");
        return scenario.block("flushes the next record: w");
    }

    /**
     * Commits on p, and lets only v receive the commit, while also blocking the moves that match
     * {@code held}.
     */
    private static void acknowledgedByV(Scenario scenario, String held) {
        scenario.event(Move.Event.COMMITS, "p").unblock().block(held);
        scenario.block("flushes the next record: w").block("flushes the next record: x").run();
    }

    /** Runs a recovery in which v is unreachable and the other standbys are revoked. */
    private static void recoveredWithoutV(Scenario scenario) {
        scenario.unblock().block("flushes the next record").block("revoke-v connects");
        scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING).unblock().run();
    }

    /** V15: the consumer still waits only for v, although w has replaced v as the voter. */
    @Test
    void shouldMakeAConsumerWaitForTheCurrentVoters() {
        lostWithout(
                FOUR.voters("v").withConsumer(),
                scenario -> {
                    scenario.changeRule("1", "v", "w").run();
                    scenario.changeRule("1", "w").run();
                    scenario.block("flushes", ": w").block("flushes", ": x");
                    scenario.event(Move.Event.COMMITS, "p").run();
                    scenario.event(Move.Event.KILLED, "p").event(Move.Event.KILLED, "v");
                    scenario.unblock().begin(Task.What.RECOVER, "").run();
                },
                Fix.SLOTS_FOLLOW_RULE);
    }

    /** V15: a promoted standby sends a change to the consumer before any other node has it. */
    @Test
    void shouldNotLetAPromotedStandbyFeedAConsumerAlone() {
        lostWithout(
                FOUR.withConsumer(),
                scenario -> {
                    scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();
                    scenario.block("flushes").event(Move.Event.COMMITS, "v").run();
                    scenario.event(Move.Event.KILLED, "v");
                    scenario.unblock().begin(Task.What.RECOVER, "").run();
                },
                Fix.STANDBYS_BLOCK_CONSUMERS);
    }

    /**
     * Asserts that the scenario violates an invariant with all the given fixes disabled, and not
     * with all enabled. The first fix alone must also prevent the violation.
     */
    private static void lostWithout(WorldSetup setup, Consumer<Scenario> steps, Fix... fixes) {
        // Given
        Scenario off = Scenario.in(setup.without(fixes));
        Scenario first = Scenario.in(setup.without(Arrays.copyOfRange(fixes, 1, fixes.length)));
        Scenario on = Scenario.in(setup);

        // When
        steps.accept(off);
        steps.accept(first);
        steps.accept(on);

        // Then
        assertThat(off.violation()).as(off.description()).isNotEmpty();
        assertThat(first.violation()).as(first.description()).isEmpty();
        assertThat(on.violation()).as(on.description()).isEmpty();
        assertThat(on.healed().serves()).as(on.description()).isTrue();
    }
}
