package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the simulated decider starts the same tasks as the real one, in the same order. */
class ModelDeciderTest {

    private static final WorldSetup FOUR = WorldSetup.of(4, 2);

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    @Test
    void shouldLeaveAHealthyClusterAlone() {
        // When
        World world = Scenario.in(FOUR).world();

        // Then
        assertBegins(world);
        assertKeeps(world);
    }

    @Test
    void shouldAdoptFirst() {
        // When
        World world =
                World.of(
                        new Cluster(FOUR.notAdopted(), TaskExecution.Cache.remembering()),
                        Budget.epochs(2));

        // Then
        assertBegins(world, "adopt");
        assertKeeps(world);
        assertThat(ModelDecider.mayBegin(world))
                .extracting(Task::toString)
                .containsExactly("adopt");
    }

    @Test
    void shouldRecoverIfThePreflightCheckPasses() {
        // Given
        Scenario scenario = Scenario.in(FOUR);

        // When
        scenario.event(Move.Event.KILLED, "p");

        // Then
        assertBegins(scenario.world(), "recover");
    }

    @Test
    void shouldNotRecoverIfTooFewNodesAreReachable() {
        // Given
        Scenario scenario = Scenario.in(FOUR);

        // When
        scenario.event(Move.Event.KILLED, "p").event(Move.Event.KILLED, "v");
        scenario.event(Move.Event.KILLED, "w");

        // Then
        assertBegins(scenario.world());
        assertKeeps(scenario.world());
    }

    /**
     * An open journal takes precedence over every other problem, and nothing else is started
     * alongside it.
     */
    @Test
    void shouldResumeAnOpenJournalBeforeAnythingElse() {
        // Given
        Scenario scenario = Scenario.in(FOUR).detached("x");

        // When
        scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
        scenario.deposed(RunningTask.State.STOPPED);

        // Then
        assertBegins(scenario.world(), "resume");
        assertKeeps(scenario.world());
    }

    @Test
    void shouldAbandonALostCandidate() {
        // Given
        Scenario scenario = Scenario.in(FOUR);

        // When
        scenario.begin(Task.What.RECOVER, "").until(RecoveryPhase.PROMOTING);
        scenario.event(Move.Event.KILLED, "v").deposed(RunningTask.State.STOPPED);

        // Then
        assertBegins(scenario.world(), "abandon");
    }

    /**
     * Standbys are repointed first, then the quorum rule is updated, and then stray primaries are
     * fenced.
     */
    @Test
    void shouldRunMaintenanceTasksInTheOrderOfARound() {
        // Given
        Scenario scenario = Scenario.in(WorldSetup.of(4, 1));

        // When
        scenario.event(Move.Event.KILLED, "p").begin(Task.What.RECOVER, "").run();
        scenario.event(Move.Event.STARTS, "p").detached("x");

        // Then
        assertKeeps(scenario.world(), "repair x", "change_rule ANY 1[w]", "fence_stray p");
    }

    /**
     * The decider's main thread runs one task at a time. Only repairs and fences run in the
     * background.
     */
    @Test
    void shouldDoOneThingAtATime() {
        // Given
        Scenario scenario = Scenario.in(FOUR).detached("x");

        // When
        scenario.changeRule("1", "v", "w", "x");

        // Then
        assertThat(ModelDecider.mayBegin(scenario.world()))
                .extracting(Task::toString)
                .containsExactly("repair x");
    }

    private static void assertBegins(World world, String... what) {
        assertThat(ModelDecider.next(world, false).stream().map(Task::toString).toList())
                .isEqualTo(List.of(what));
    }

    private static void assertKeeps(World world, String... what) {
        assertThat(ModelDecider.keeping(world)).extracting(Task::toString).containsExactly(what);
    }
}
