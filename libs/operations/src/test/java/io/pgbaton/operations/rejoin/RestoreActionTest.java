package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.Restoration.State;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreProgress.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestoreActionTest {

    private static final Instant NOW = Instant.parse("2026-12-23T03:00:00Z");
    private static final Promise OLD = new Promise(new Epoch(7), 42);
    private static final Set<String> ALL = Set.of("pg1", "pg2", "pg3");

    @Test
    void shouldReadTheRepositoryOnceAllNodesAreStopped() {
        assertThat(next("pg1", "", order(Set.of()), Map.of("pg2", Step.STOPPED)))
                .isEqualTo(new RestoreAction.Wait("is waiting for these nodes to stop: pg3"));
        assertThat(
                        next(
                                "pg1",
                                "",
                                order(Set.of()),
                                Map.of("pg2", Step.STOPPED, "pg3", Step.STOPPED)))
                .isInstanceOf(RestoreAction.Restore.class);
    }

    /** The request's author vouches that the node is off. */
    @Test
    void shouldTrustTheRequestersClaimThatANodeIsOff() {
        assertThat(next("pg1", "", order(Set.of("pg3")), Map.of("pg2", Step.STOPPED)))
                .isInstanceOf(RestoreAction.Restore.class);
    }

    @Test
    void shouldIgnoreReportsForAnotherRestoreRequest() {
        // Given
        Map<String, RestoreProgress> reported = new HashMap<>();
        for (String node : ALL) {
            reported.put(
                    node, new RestoreProgress(node, "older", Step.READY, OLD, "", 0, NOW, null));
        }

        // Then
        assertThat(RestoreAction.of("pg1", "older", true, order(Set.of()), reported, ALL, "pg1"))
                .containsInstanceOf(RestoreAction.Wait.class);
        assertThat(RestoreAction.of("pg2", "older", true, order(Set.of()), reported, ALL, "pg1"))
                .containsInstanceOf(RestoreAction.Wait.class);
    }

    @Test
    void shouldCloneTheNodeThatHasTheRestoredData() {
        assertThat(next("pg2", "", order(Set.of()), Map.of("pg1", Step.STOPPED)))
                .isInstanceOf(RestoreAction.Wait.class);
        assertThat(next("pg2", "", order(Set.of()), Map.of("pg1", Step.READY)))
                .isInstanceOf(RestoreAction.Copy.class);
    }

    @Test
    void shouldStartOnRestoredDataWhileTheRestoreIsInProgress() {
        // Given
        Restoration restoration = order(Set.of());

        // Then
        assertThat(next("pg1", restoration.id(), restoration, Map.of()))
                .isInstanceOf(RestoreAction.Start.class);
    }

    @Test
    void shouldReinstateTheOldDataIfTheRestoreIsCanceled() {
        // Given
        Restoration cancelled = order(Set.of()).cancelled("taken back");

        // Then
        assertThat(next("pg1", cancelled.id(), cancelled, Map.of()))
                .isInstanceOf(RestoreAction.Undo.class);
        assertThat(RestoreAction.of("pg2", "", true, cancelled, Map.of(), ALL, "pg1")).isEmpty();
    }

    /** The node was declared gone, so it did not take part in the restore. */
    @Test
    void shouldCloneThePrimaryIfANodeReturnsWithPreRestoreData() {
        // Given
        Restoration done = order(Set.of("pg3")).done("", NOW);

        // Then
        assertThat(RestoreAction.of("pg3", "older", true, done, Map.of(), ALL, "pg2"))
                .contains(new RestoreAction.Copy(done, "pg2"));
        assertThat(RestoreAction.of("pg3", "older", true, done, Map.of(), ALL, null)).isEmpty();
    }

    @Test
    void shouldReturnNoActionIfNoRestoreAffectsTheNode() {
        assertThat(RestoreAction.of("pg1", "", true, null, Map.of(), ALL, "pg1")).isEmpty();
        Restoration done = order(Set.of()).done("", NOW);
        assertThat(RestoreAction.of("pg2", done.id(), true, done, Map.of(), ALL, "pg1")).isEmpty();
        assertThat(RestoreAction.of("pg4", "", false, done, Map.of(), ALL, "pg1")).isEmpty();
    }

    /**
     * The epoch is above any that a node can have promised, even if etcd and all nodes have lost
     * their records.
     */
    @Test
    void shouldGiveTheRestoredDataAPromiseAboveAllEarlierEpochs() {
        assertThat(Restoration.promiseAbove(Epoch.NONE).epoch()).isEqualTo(new Epoch(1000));
        assertThat(Restoration.promiseAbove(new Epoch(7)).epoch()).isEqualTo(new Epoch(1000));
        assertThat(Restoration.promiseAbove(new Epoch(1000)).epoch()).isEqualTo(new Epoch(2000));
    }

    private static Restoration order(Set<String> gone) {
        return new Restoration(
                "this",
                "ann",
                NOW,
                NOW,
                3,
                3,
                "pg1",
                Restoration.promiseAbove(OLD.epoch()),
                gone,
                false,
                State.RUNNING,
                null,
                List.of(),
                null,
                null,
                null);
    }

    private static @Nullable RestoreAction next(
            String node, String restored, Restoration restoration, Map<String, Step> steps) {
        Map<String, RestoreProgress> reported = new HashMap<>();
        steps.forEach((name, step) ->
                reported.put(
                        name,
                        new RestoreProgress(name, restoration.id(), step, OLD, "", 0, NOW, null)));
        return RestoreAction.of(node, restored, true, restoration, reported, ALL, "pg1")
                .orElse(null);
    }
}
