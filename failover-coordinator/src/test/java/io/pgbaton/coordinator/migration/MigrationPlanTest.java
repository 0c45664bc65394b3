package io.pgbaton.coordinator.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec.Engine;
import io.pgbaton.coordinator.migration.MigrationPlan.Action;
import io.pgbaton.coordinator.migration.MigrationState.Agent;
import io.pgbaton.coordinator.migration.MigrationState.Node;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.coordinator.migration.MigrationState.Role;
import io.pgbaton.operations.migration.Migration.Phase;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the choices that the {@link MigrationModel} does not check. */
class MigrationPlanTest {

    @Test
    void shouldNotResumePatroniWhileARunningPrimaryIsNotItsLeader() {
        assertThat(next(Phase.PAUSED, Engine.PATRONI, true, null)).isEqualTo(Action.WAIT);
        assertThat(next(Phase.PAUSED, Engine.PATRONI, true, "p")).isEqualTo(Action.RESUME);
    }

    @Test
    void shouldReverseWhenAnOperatorReactivatesPatroni() {
        assertThat(next(Phase.PAUSED, Engine.STREAMING, false, "p")).isEqualTo(Action.CANCEL);
        assertThat(next(Phase.GUARDED, Engine.STREAMING, true, "p")).isEqualTo(Action.CANCEL);
    }

    @ParameterizedTest
    @EnumSource
    void shouldTouchNoAgentWhileTheGuardIsIncomplete(Engine target) {
        assertThat(next(Phase.GUARDED, target, false, null)).isEqualTo(Action.GUARD);
        assertThat(next(Phase.PGBATON, target, false, null)).isEqualTo(Action.WAIT);
    }

    @Test
    void shouldRemoveTheGuardButNotResumeWhileThePrimarysFailureIsUnconfirmed() {
        List<Node> nodes =
                List.of(
                        new Node(
                                "p",
                                Role.PRIMARY,
                                Agent.STOPPED,
                                "silent",
                                OwnSetting.ABSENT,
                                false));
        assertThat(
                        MigrationPlan.next(
                                        new MigrationState(
                                                Phase.GUARDED,
                                                Engine.PATRONI,
                                                true,
                                                true,
                                                null,
                                                null,
                                                false,
                                                false,
                                                nodes))
                                .action())
                .isEqualTo(Action.UNGUARD);
        assertThat(
                        MigrationPlan.next(
                                        new MigrationState(
                                                Phase.PAUSED,
                                                Engine.PATRONI,
                                                true,
                                                false,
                                                null,
                                                null,
                                                false,
                                                false,
                                                nodes))
                                .action())
                .isEqualTo(Action.START_AGENTS);
    }

    @Test
    void I17_shouldNotSetTheGuardWhilePatroniReplacesItsSynchronousStandby() {
        assertThat(
                        MigrationPlan.next(
                                        new MigrationState(
                                                Phase.PAUSED,
                                                Engine.STREAMING,
                                                true,
                                                false,
                                                "p",
                                                null,
                                                false,
                                                true,
                                                List.of()))
                                .action())
                .isEqualTo(Action.WAIT);
    }

    private static Action next(
            Phase phase, Engine target, boolean paused, @Nullable String leader) {
        Node primary = new Node("p", Role.PRIMARY, Agent.PAUSED, null, OwnSetting.ABSENT, false);
        return MigrationPlan.next(
                        new MigrationState(
                                phase,
                                target,
                                paused,
                                false,
                                leader,
                                null,
                                false,
                                false,
                                List.of(primary)))
                .action();
    }
}
