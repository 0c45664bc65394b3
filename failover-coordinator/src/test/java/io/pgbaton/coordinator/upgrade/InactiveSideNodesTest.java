package io.pgbaton.coordinator.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InactiveSideNodesTest {

    private static final String FILE = "the cluster file";
    private static final ClusterSpec SIDE = ClusterFiles.orders(2, "pg%d-18", "host%d", "");

    private final List<String> restarted = new ArrayList<>();
    private Optional<String> problem = Optional.empty();
    private long nanos;
    private boolean pods;
    private final InactiveSideNodes nodes =
            new InactiveSideNodes(
                    new Timers(() -> nanos),
                    _ -> restart(),
                    new NodeRestarts(() -> nanos, Runnable::run));

    @Test
    void shouldNotWaitForANodeThatHasNothingToDelete() {
        // Given
        MajorUpgrade cancelled = order().withState(State.REMOVING, null);

        // Then
        assertThat(
                        nodes.restartAndDescribePending(
                                cancelled, SIDE, only(Step.REMOVED), Step.REMOVED))
                .isEmpty();
        assertThat(nodes.describeUndeletedData(cancelled, SIDE, only(Step.REMOVED))).isEmpty();
        assertThat(restarted).isEmpty();
    }

    @Test
    void shouldMakeANodeOfThePreviouslyActiveSideDeleteItsData() {
        // Given
        MajorUpgrade finished =
                order().withSidesSwitched(FILE, Lsn.ZERO, "moved").withState(State.REMOVING, null);

        // Then
        assertThat(
                        nodes.restartAndDescribePending(
                                finished, SIDE, only(Step.REMOVED), Step.REMOVED))
                .isEqualTo("pg1-18 is waiting to be restarted");
        assertThat(restarted).containsExactly("pg1-18");
        assertThat(
                        nodes.restartAndDescribePending(
                                finished, SIDE, progressWith(Step.WORKING), Step.REMOVED))
                .isEqualTo("pg1-18 deletes its data");
        assertThat(
                        nodes.restartAndDescribePending(
                                finished, SIDE, progressWith(Step.REMOVED), Step.REMOVED))
                .isEmpty();
        assertThat(nodes.describeUndeletedData(finished, SIDE, progressWith(Step.REMOVED)))
                .isEmpty();
    }

    /** The node's host may be permanently lost. */
    @Test
    void shouldReportANodeThatCannotBeRestartedAndContinue() {
        // Given
        problem = Optional.of("no route to host1");
        MajorUpgrade cancelled = order().withState(State.REMOVING, null);
        Map<String, UpgradeProgress> reported = progressWith(Step.READY);

        // When
        String first = nodes.restartAndDescribePending(cancelled, SIDE, reported, Step.REMOVED);
        nodes.restartAndDescribePending(cancelled, SIDE, reported, Step.REMOVED);
        nanos += Duration.ofSeconds(11).toNanos();

        // Then
        assertThat(first).isEqualTo("pg1-18 cannot be restarted: no route to host1");
        assertThat(nodes.restartAndDescribePending(cancelled, SIDE, reported, Step.REMOVED))
                .isEmpty();
        assertThat(nodes.describeUndeletedData(cancelled, SIDE, reported))
                .isEqualTo(
                        "the data of pg1-18 was not deleted, delete it manually on host1: no route to host1");
    }

    /** The new version's servers cannot be set up without all of their nodes. */
    @Test
    void shouldRetryWhileTheNewSideIsBeingBuilt() {
        // Given
        problem = Optional.of("no such unit");
        MajorUpgrade building = order();

        // When
        nodes.restartAndDescribePending(building, SIDE, only(Step.READY), Step.READY);
        nanos += Duration.ofSeconds(61).toNanos();

        // Then
        assertThat(nodes.restartAndDescribePending(building, SIDE, only(Step.READY), Step.READY))
                .isEqualTo("pg1-18 cannot be restarted: no such unit");
        assertThat(restarted).hasSize(2);
    }

    @Test
    void shouldLeaveANewPodAloneAndGiveAReplacedOneTimeToStart() {
        // Given
        pods = true;
        MajorUpgrade cancelled = order().withState(State.REMOVING, null);

        // When
        String building =
                nodes.restartAndDescribePending(order(), SIDE, only(Step.READY), Step.READY);
        List<String> whileBuilding = List.copyOf(restarted);
        nodes.restartAndDescribePending(cancelled, SIDE, progressWith(Step.READY), Step.REMOVED);
        nanos += Duration.ofMinutes(2).toNanos();
        nodes.restartAndDescribePending(cancelled, SIDE, progressWith(Step.READY), Step.REMOVED);

        // Then
        assertThat(building).isEqualTo("pg1-18 has not started yet");
        assertThat(whileBuilding).isEmpty();
        assertThat(restarted).containsExactly("pg1-18");
    }

    private NodeRestart restart() {
        return new NodeRestart() {
            @Override
            public boolean replacesPod() {
                return pods;
            }

            @Override
            public Optional<String> unavailableReason() {
                return Optional.empty();
            }

            @Override
            public Duration maxDuration() {
                return Duration.ofSeconds(1);
            }

            @Override
            public Optional<String> run(ClusterSpec.Node node) {
                restarted.add(node.name());
                return problem;
            }
        };
    }

    /**
     * Returns progress reports in which the second node has reached this step, and the first has
     * reported nothing.
     */
    private static Map<String, UpgradeProgress> only(Step step) {
        return Map.of("pg2-18", node("pg2-18", step));
    }

    private static Map<String, UpgradeProgress> progressWith(Step step) {
        return Map.of("pg1-18", node("pg1-18", step), "pg2-18", node("pg2-18", Step.REMOVED));
    }

    private static UpgradeProgress node(String name, Step step) {
        return new UpgradeProgress(name, "id", step, null, "deletes its data", null, Instant.EPOCH);
    }

    private static MajorUpgrade order() {
        return MajorUpgrade.request("id", "ann", Instant.EPOCH, 17, 18, FILE, "pg1-18", "pg1");
    }
}
