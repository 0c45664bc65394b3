package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that each known dead end (H1 to H10) occurs when its fix is disabled, and that the cluster
 * recovers otherwise. The last test covers a state in which the cluster must not recover.
 */
class DeadEndsTest {

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    /**
     * H1: a voter is permanently lost during a failover after a false alarm, so the old primary
     * must be re-adopted.
     */
    @Test
    void shouldReadoptTheOldPrimary() {
        closedWithout(
                WorldSetup.of(3, 1).withEarlyFence(),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").event(Move.Event.KILLED, "w").run();
                },
                new String[] {"w"},
                Fix.READOPTION);
    }

    /**
     * H6: after a switchover, the only voter has more WAL than the candidate. The fix for H5 would
     * rebuild that voter before the seal, so it is disabled too.
     */
    @Test
    void shouldHandOverAllFlushedWal() {
        closedWithout(
                WorldSetup.of(3, 2),
                scenario -> {
                    scenario.block("flushes the next record: w");
                    scenario.event(Move.Event.COMMITS, "p").run();
                    scenario.block("revoke-v").begin(Task.What.SWITCH_OVER, "w").run();
                    scenario.unblock().run();
                },
                new String[0],
                Fix.HANDOVER_AT_END,
                Fix.RULES_IN_SWITCHOVER,
                Fix.UNSEALED_REJOINED);
    }

    /** H7: the candidate was killed in mid-promotion, and can never become the primary. */
    @Test
    void shouldAbandonACandidateThatWasKilledInMidPromotion() {
        closedWithout(
                WorldSetup.of(4, 2),
                DeadEndsTest::killedInMidPromotion,
                new String[0],
                Fix.MID_PROMOTION_ABANDONED);
    }

    /** H8: a recovery stops after the old primary was fenced, and no decider continues it. */
    @Test
    void shouldResumeAnOpenJournal() {
        closedWithout(
                WorldSetup.of(3, 1).withEarlyFence(),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(w -> w.nodes[0].readOnly);
                    scenario.deposed(RunningTask.State.STOPPED);
                },
                new String[0],
                Fix.JOURNAL_RESUMED);
    }

    /**
     * H2: the candidate is permanently lost after its promotion, and the old primary is still
     * running.
     */
    @Test
    void shouldReadoptTheOldPrimaryWhenAPromotedCandidateIsPermanentlyLost() {
        closedWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").block("repoint-");
                    scenario.until(w -> !w.nodes[1].standby).event(Move.Event.KILLED, "v");
                },
                new String[] {"v"},
                Fix.NEXT_EPOCH_OPTION);
    }

    /**
     * H2: the candidate is permanently lost. The old primary was down, and waits in {@code node
     * prepare}.
     */
    @Test
    void shouldReadoptAnOldPrimaryThatWasDown() {
        closedWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.event(Move.Event.KILLED, "p");
                    scenario.begin(Task.What.RECOVER, "").block("repoint-");
                    scenario.until(w -> !w.nodes[1].standby).event(Move.Event.KILLED, "v");
                },
                new String[] {"v"},
                Fix.NEXT_EPOCH_OPTION);
    }

    /** H3: the only voter of the new rule is permanently lost, but other nodes are available. */
    @Test
    void shouldTryAnotherRuleWhenTheNewRulesVoterIsPermanentlyLost() {
        closedWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
                    scenario.event(Move.Event.KILLED, "w").run();
                },
                new String[] {"w"},
                Fix.NEXT_EPOCH_OPTION);
    }

    /** H4: the candidate is permanently lost. w had followed it, and has all its WAL. */
    @Test
    void shouldPromoteADescendantOfAPermanentlyLostCandidate() {
        closedWithout(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").block("TOPOLOGY").run();
                    scenario.event(Move.Event.KILLED, "v").unblock();
                },
                new String[] {"v"},
                Fix.NEXT_EPOCH_OPTION);
    }

    /** H5: in a two-node cluster, only the old primary can acknowledge the marker. */
    @Test
    void shouldLetTheOldPrimaryFollowBeforeTheSealWithTwoNodes() {
        closedWithout(
                WorldSetup.of(2, 1),
                scenario -> {
                    scenario.event(Move.Event.KILLED, "p");
                    scenario.begin(Task.What.RECOVER, "").run();
                },
                new String[0],
                Fix.UNSEALED_REJOINED);
    }

    /** H5: the only voter has more WAL than the candidate. */
    @Test
    void shouldRebuildAVoterThatIsAheadOfTheForkBeforeTheSeal() {
        closedWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.block("flushes the next record: v")
                            .block("flushes the next record: w");
                    scenario.event(Move.Event.COMMITS, "p").run();
                    scenario.event(Move.Event.KILLED, "p");
                    scenario.block("revoke-x").begin(Task.What.RECOVER, "").run();
                    scenario.event(Move.Event.KILLED, "w").unblock().run();
                },
                new String[] {"p", "w"},
                Fix.UNSEALED_REJOINED);
    }

    /**
     * H7, when a rule that counts needs the killed candidate: {@code node prepare} turns it back
     * into a standby. The fix for H5 would rebuild it before the seal, so it is disabled too.
     */
    @Test
    void shouldTurnANodeKilledInMidPromotionBackIntoAStandby() {
        closedWithout(
                WorldSetup.of(3, 2),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(w -> w.nodes[1].promoting);
                    scenario.event(Move.Event.DIES_PROMOTING, "v").run();
                },
                new String[0],
                Fix.PROMOTION_UNDONE,
                Fix.UNSEALED_REJOINED);
    }

    /**
     * H7, after v was abandoned in favor of w, the only voter in v's rule: {@code node prepare}
     * turns w back into a standby.
     */
    @Test
    void shouldMakeTheVoterOfAnEarlierCandidateAStandbyAgain() {
        closedWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
                    scenario.event(Move.Event.KILLED, "v").deposed(RunningTask.State.STOPPED);
                    scenario.begin(Task.What.ABANDON, "").until(w -> w.nodes[2].promoting);
                    scenario.event(Move.Event.DIES_PROMOTING, "w").run();
                },
                new String[0],
                Fix.PROMOTION_UNDONE,
                Fix.UNFOLLOWED_FORGOTTEN);
    }

    /**
     * H7, when the candidate was restarted without {@code node prepare}: it is rebuilt as a standby
     * of the old primary.
     */
    @Test
    void shouldRebuildANodeThatWasKilledInMidPromotionAndRestarted() {
        closedWithout(
                WorldSetup.of(3, 2),
                DeadEndsTest::killedInMidPromotion,
                new String[0],
                Fix.UNSEALED_REJOINED);
    }

    /**
     * H7, after v was abandoned in favor of w, the only voter in v's rule, and w was restarted
     * without {@code node prepare}.
     */
    @Test
    void shouldNotRequireTheVotersOfACandidateThatNoStandbyWasRepointedTo() {
        closedWithout(
                WorldSetup.of(4, 2),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
                    scenario.event(Move.Event.KILLED, "v").deposed(RunningTask.State.STOPPED);
                    scenario.begin(Task.What.ABANDON, "").until(w -> w.nodes[2].promoting);
                    scenario.event(Move.Event.DIES_PROMOTING, "w").event(Move.Event.STARTS, "w");
                    scenario.run();
                },
                new String[0],
                Fix.UNFOLLOWED_FORGOTTEN);
    }

    /** H7, when no other node may be promoted: the old primary is re-adopted. */
    @Test
    void shouldAbandonACandidateKilledInMidPromotionInAThreeNodeCluster() {
        closedWithout(
                WorldSetup.of(3, 1),
                DeadEndsTest::killedInMidPromotion,
                new String[0],
                Fix.NEXT_EPOCH_OPTION);
    }

    /**
     * H9: the candidate was promoted but rejects every standby, and the old primary is unchanged.
     */
    @Test
    void shouldReadoptTheOldPrimaryIfNoStandbyCanFollowTheCandidate() {
        closedWithout(
                WorldSetup.of(3, 1).rejectingStandbys("v"),
                scenario -> scenario.begin(Task.What.SWITCH_OVER, "v").run(),
                new String[0],
                Fix.UNFOLLOWED_GIVEN_BACK);
    }

    /**
     * Every node that could have the candidate's commits is lost, so it is unknown what was
     * acknowledged.
     */
    @Test
    void shouldStayUnavailableWhenACandidateAndItsVotersAreLost() {
        closed(
                WorldSetup.of(3, 1),
                scenario -> {
                    scenario.begin(Task.What.RECOVER, "").block("repoint-");
                    scenario.until(w -> !w.nodes[1].standby).event(Move.Event.KILLED, "v");
                    scenario.event(Move.Event.KILLED, "w");
                },
                "v",
                "w");
    }

    /** H10: the primary was restarted with a higher limit, and is then permanently lost. */
    @Test
    void shouldRestartStandbysWhoseLimitIsTooLow() {
        closedWithout(
                WorldSetup.of(3, 1).withLimits(),
                DeadEndsTest::lostWithHigherLimit,
                new String[] {"p"},
                Fix.LIMIT_RESTARTED);
    }

    /** H10: the revocation must not resume the replay of those standbys. */
    @Test
    void T17_shouldNotShutDownStandbysWhoseLimitIsTooLow() {
        // Given
        Scenario off = Scenario.in(WorldSetup.of(3, 1).withLimits().without(Fix.LIMIT_RECOGNIZED));
        Scenario on = Scenario.in(WorldSetup.of(3, 1).withLimits());

        // When
        lostWithHigherLimit(off);
        lostWithHigherLimit(on);

        // Then
        assertThat(off.violation()).as(off.description()).contains("shuts down");
        assertThat(on.violation()).as(on.description()).isEmpty();
    }

    /** H10: only v was restarted with the higher limit. w has the same WAL, and v can follow it. */
    @Test
    void shouldPreferACandidateThatTheOthersCanFollowWithTheirLimits() {
        // Given
        Scenario scenario = Scenario.in(WorldSetup.of(3, 1).withLimits());
        restartWithHigherLimit(scenario, "v");

        // When
        scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();

        // Then
        assertThat(scenario.world().etcd.topology().primary())
                .as(scenario.description())
                .isEqualTo("w");
    }

    private static void lostWithHigherLimit(Scenario scenario) {
        restartWithHigherLimit(scenario, "p");
        scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();
    }

    private static void restartWithHigherLimit(Scenario scenario, String node) {
        scenario.event(Move.Event.KILLED, node)
                .event(Move.Event.RAISED, node)
                .event(Move.Event.STARTS, node)
                .run();
    }

    private static void killedInMidPromotion(Scenario scenario) {
        scenario.begin(Task.What.RECOVER, "").until(w -> w.nodes[1].promoting);
        scenario.event(Move.Event.DIES_PROMOTING, "v").event(Move.Event.STARTS, "v").run();
    }

    private static void closedWithout(
            WorldSetup setup, Consumer<Scenario> steps, String[] lost, Fix... fixes) {
        // Given
        Scenario off = Scenario.in(setup.without(fixes));
        Scenario first = Scenario.in(setup.without(Arrays.copyOfRange(fixes, 1, fixes.length)));
        Scenario on = Scenario.in(setup);

        // When
        steps.accept(off);
        steps.accept(first);
        steps.accept(on);

        // Then
        assertHealed(off, false, lost);
        assertHealed(first, true, lost);
        assertHealed(on, true, lost);
    }

    private static void closed(WorldSetup setup, Consumer<Scenario> steps, String... lost) {
        // Given
        Scenario scenario = Scenario.in(setup);

        // When
        steps.accept(scenario);

        // Then
        assertHealed(scenario, false, lost);
    }

    private static void assertHealed(Scenario scenario, boolean serves, String... lost) {
        RecoveryWithoutFaults.End end = scenario.healed(lost);
        String reported =
                scenario.description() + String.join("\n", end.steps()) + "\n" + end.world();
        assertThat(end.serves()).as(reported).isEqualTo(serves);
        assertThat(end.world().violation).as(reported).isNull();
    }
}
