package io.pgbaton.coordinator.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.FakeDecider;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The node may not be recloned without an operator. */
class OwnRestartsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final FakeDecider decider = new FakeDecider();
    private final ScriptedRestart command = new ScriptedRestart();
    private final List<Runnable> running = new ArrayList<>();
    private final OwnRestarts restarts =
            new OwnRestarts(context(), new NodeRestarts(decider::nanos, running::add));

    @Test
    void shouldRepeatARestartThatFailedInsteadOfAskingForAClone() {
        // Given
        command.problem = Optional.of("ssh: connection refused");
        restartAndFinish();
        command.problem = Optional.empty();

        // When
        decider.pass(MINUTE);
        restartAndFinish();

        // Then
        assertThat(command.runs).isEqualTo(2);
        assertThat(alerts()).contains("connection refused").doesNotContain("reclone");
    }

    @Test
    void shouldJudgeASlowRestartOnlyAMinuteAfterItsEnd() {
        // Given
        restarts.restartDiverged("pg1", Rejoin.How.REWOUND, Optional.of("an operator must decide"));
        decider.pass(Duration.ofHours(3));

        // When
        restartAndFinish();
        decider.pass(MINUTE.minusSeconds(1));
        restartAndFinish();

        // Then
        assertThat(command.runs).isEqualTo(1);
        assertThat(decider.reported).isEmpty();
    }

    @Test
    void shouldAskForACloneIfASuccessfulRestartDidNotHelp() {
        // Given
        restartAndFinish();

        // When
        decider.pass(MINUTE);
        restartAndFinish();

        // Then
        assertThat(command.runs).isEqualTo(1);
        assertThat(alerts()).contains("--data DIRECTORY --reclone");
    }

    @Test
    void shouldRestartAtOnceIfTheNodeDivergesAgainAfterItHasRejoined() {
        // Given
        restartAndFinish();
        restarts.markRejoined("pg1");

        // When
        restartAndFinish();

        // Then
        assertThat(command.runs).isEqualTo(2);
    }

    private void restartAndFinish() {
        restarts.restartDiverged("pg1", Rejoin.How.REWOUND, Optional.of("an operator must decide"));
        running.forEach(Runnable::run);
        running.clear();
    }

    private String alerts() {
        return decider.reported.toString();
    }

    private RecoveryContext context() {
        RecoveryContext usual = decider.context;
        return TestContexts.recovery(
                usual.spec(),
                usual.dialer(),
                usual.guard(),
                usual.timing(),
                usual.events(),
                usual.clock(),
                command);
    }

    private static final class ScriptedRestart implements NodeRestart {
        private Optional<String> problem = Optional.empty();
        private int runs;

        @Override
        public Optional<String> unavailableReason() {
            return Optional.empty();
        }

        @Override
        public Duration maxDuration() {
            return MINUTE;
        }

        @Override
        public Optional<String> run(ClusterSpec.Node node) {
            runs++;
            return problem;
        }
    }
}
