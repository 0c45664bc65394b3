package io.pgbaton.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.operator.status.PodGroup.Member;
import io.pgbaton.operator.status.Rollout.Step;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RolloutTest {

    private static final List<String> KEPT = List.of("n0", "n1", "n2");
    private static final PodGroup POOLS = group(current("p0"), current("p1"));

    @Test
    void shouldRestartThePrimaryLast() {
        assertThat(next(group(changed("n0"), changed("n1"), changed("n2")), "n0"))
                .isEqualTo(new Step.Restart("n1"));
        assertThat(next(group(changed("n0"), current("n1"), current("n2")), "n0"))
                .isEqualTo(new Step.Restart("n0"));
    }

    @Test
    void shouldStopAtANodeThatDoesNotComeBack() {
        Member unready = new Member("n1", false, true, false, false, false);
        assertThat(next(group(changed("n0"), unready, changed("n2")), "n0"))
                .isEqualTo(new Step.Wait("not ready: n1"));
    }

    @Test
    void shouldReplaceAPodThatCannotStartWithThePreviousValues() {
        Member stuck = new Member("n1", false, true, false, true, true);
        assertThat(next(group(current("n0"), stuck, current("n2")), "n0"))
                .isEqualTo(new Step.DeletePod("n1"));
    }

    @Test
    void shouldNotReplaceTheLastStandbyWhileItIsBrieflyUnready() {
        Member withBadImage = new Member("n1", false, true, false, false, false);
        Member lagging = new Member("n2", false, false, false, true, true);
        assertThat(next(group(changed("n0"), withBadImage, lagging), "n0"))
                .isInstanceOf(Step.Wait.class);
        assertThat(next(group(changed("n0"), current("n1"), lagging), "n0"))
                .isEqualTo(new Step.DeletePod("n2"));
    }

    @Test
    void shouldNeverDeleteTheRunningPodOfThePrimary() {
        Member unready = new Member("n0", false, false, false, true, true);
        assertThat(next(group(unready, current("n1"), current("n2")), "n0"))
                .isInstanceOf(Step.Wait.class);
    }

    @Test
    void shouldWaitUntilTheStatefulSetHasItsNewTemplate() {
        Member stuck = new Member("n1", false, true, false, true, true);
        assertThat(next(new PodGroup(3, false, List.of(changed("n0"), stuck, changed("n2"))), "n0"))
                .isInstanceOf(Step.Wait.class);
    }

    @Test
    void shouldLeaveThePodsOfAnEarlierChartRunning() {
        Member older = new Member("n1", true, false, false, false, true);
        assertThat(next(group(current("n0"), older, current("n2")), "n0"))
                .isEqualTo(new Step.Done());
    }

    @Test
    void shouldSwitchOverBeforeThePrimarysNodeIsRemoved() {
        assertThat(next(group(current("n0"), current("n1"), current("n2"), current("n3")), "n3"))
                .isEqualTo(new Step.SwitchOver("n0"));
    }

    @Test
    void shouldRequestNothingDuringAHold() {
        PodGroup nodes = group(current("n0"), current("n1"), current("n2"));
        assertThat(
                        new Rollout(
                                        nodes,
                                        POOLS,
                                        "n0",
                                        "on hold",
                                        List.of("n1"),
                                        false,
                                        true,
                                        KEPT,
                                        null)
                                .next())
                .isEqualTo(new Step.Wait("on hold"));
        assertThat(
                        new Rollout(
                                        nodes,
                                        POOLS,
                                        "n0",
                                        null,
                                        List.of("n1"),
                                        false,
                                        true,
                                        KEPT,
                                        null)
                                .next())
                .isEqualTo(new Step.Restart(null));
    }

    @Test
    void shouldLetTheCoordinatorChooseTheOrderIfALimitChangesTogetherWithThePods() {
        PodGroup nodes = group(changed("n0"), changed("n1"), changed("n2"));

        assertThat(new Rollout(nodes, POOLS, "n0", null, KEPT, true, true, KEPT, null).next())
                .isEqualTo(new Step.Restart(null));
    }

    @Test
    void shouldMoveAStandbyOnlyAfterTheRestartsThatAnEditNeeds() {
        PodGroup edited = group(current("n0"), changed("n1"), current("n2"));
        PodGroup nodes = group(current("n0"), current("n1"), current("n2"));
        assertThat(
                        new Rollout(edited, POOLS, "n0", null, List.of(), false, true, KEPT, "n2")
                                .next())
                .isEqualTo(new Step.Restart("n1"));
        assertThat(new Rollout(nodes, POOLS, "n0", null, List.of(), false, true, KEPT, "n2").next())
                .isEqualTo(new Step.Move("n2"));
    }

    @Test
    void shouldReplaceOnePoolAtATime() {
        PodGroup nodes = group(current("n0"), current("n1"), current("n2"));
        Member stopping = new Member("p0", false, false, true, true, true);
        assertThat(
                        new Rollout(
                                        nodes,
                                        group(changed("p0"), changed("p1")),
                                        "n0",
                                        null,
                                        List.of(),
                                        false,
                                        true,
                                        KEPT,
                                        null)
                                .next())
                .isEqualTo(new Step.DeletePod("p0"));
        assertThat(
                        new Rollout(
                                        nodes,
                                        group(stopping, changed("p1")),
                                        "n0",
                                        null,
                                        List.of(),
                                        false,
                                        true,
                                        KEPT,
                                        null)
                                .next())
                .isInstanceOf(Step.Wait.class);
    }

    @Test
    void shouldNotRestartANodeBeforeItsParametersAreSet() {
        // Given
        ParameterReport report =
                new ParameterReport(
                        new TreeMap<>(),
                        List.of(
                                new ParameterReport.Node(
                                        "n1", List.of(), new TreeMap<>(), "timeout")));

        // Then
        assertThat(Rollout.reachedAllToRestart(report, group(changed("n0"), changed("n1"))))
                .isFalse();
        assertThat(Rollout.reachedAllToRestart(report, group(changed("n0"), current("n1"))))
                .isTrue();
    }

    private static Step next(PodGroup nodes, String primary) {
        return new Rollout(nodes, POOLS, primary, null, List.of(), false, true, KEPT, null).next();
    }

    private static PodGroup group(Member... members) {
        return new PodGroup(members.length, true, List.of(members));
    }

    private static Member current(String name) {
        return new Member(name, true, false, false, false, false);
    }

    private static Member changed(String name) {
        return new Member(name, true, false, false, true, true);
    }
}
