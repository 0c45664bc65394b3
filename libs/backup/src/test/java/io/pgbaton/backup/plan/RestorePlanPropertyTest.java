package io.pgbaton.backup.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.plan.SimulatedCluster.Commit;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Checks the choice of the timeline and the backup in random histories of failovers, restores and
 * expired backups.
 */
class RestorePlanPropertyTest {

    enum Kind {
        COMMIT,
        BACKUP,
        EXPIRE,
        FAILOVER,
        RESTORE
    }

    record Step(Kind kind, int number) {}

    /** Who asks for the restore. */
    enum Asker {
        THE_CLUSTER,
        NO_CLUSTER,
        AN_EMPTY_DATABASE,
        AN_EMPTY_DATABASE_AFTER_FAILOVERS;

        RunningCluster of(SimulatedCluster cluster) {
            return switch (this) {
                case THE_CLUSTER -> new RunningCluster(cluster.timeline(), SimulatedCluster.SYSTEM);
                case NO_CLUSTER -> RunningCluster.NONE;
                case AN_EMPTY_DATABASE -> new RunningCluster(1, "8");
                case AN_EMPTY_DATABASE_AFTER_FAILOVERS -> new RunningCluster(3, "8");
            };
        }
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Combinators.combine(
                        Arbitraries.of(Kind.class), Arbitraries.integers().between(0, 99))
                .as(Step::new)
                .list()
                .ofMaxSize(25);
    }

    @Property
    void shouldRestoreEveryCommitFromTheNewestBackup(
            @ForAll("histories") List<Step> history, @ForAll Asker asker) {
        // Given
        SimulatedCluster cluster = after(history);

        // When
        Optional<RestorePlan> plan = plan(cluster, RecoveryTarget.LATEST, asker);

        // Then
        assertThat(plan.map(made -> made.backup().label()))
                .isEqualTo(cluster.newestBackupOf(cluster.data(), Instant.MAX));
        plan.ifPresent(made -> assertThat(cluster.recover(made)).contains(cluster.data()));
    }

    @Property
    void shouldRestoreTheDataThatClientsSawAtAnyTime(
            @ForAll("histories") List<Step> history, @ForAll Asker asker) {
        // Given
        SimulatedCluster cluster = after(history);

        cluster.seen()
                .forEach((committed, data) -> {
                    // When
                    Instant time = committed.plusSeconds(1);
                    Optional<RestorePlan> plan = plan(cluster, RecoveryTarget.at(time), asker);

                    // Then
                    assertThat(plan.map(made -> made.backup().label()))
                            .as("the backup for %s", time)
                            .isEqualTo(cluster.newestBackupOf(data, time));
                    // PostgreSQL needs a later commit to stop at.
                    Optional<List<Commit>> expected =
                            Optional.of(data)
                                    .filter(_ ->
                                            plan.isPresent() && isContinued(cluster, committed));
                    assertThat(plan.flatMap(cluster::recover))
                            .as("the data of %s", time)
                            .isEqualTo(expected);
                });
    }

    @Property
    void shouldRestoreUpToAnyLsnOrTransactionOrAskForItsTimeline(
            @ForAll("histories") List<Step> history, @ForAll Asker asker) {
        // Given
        SimulatedCluster cluster = after(history);

        for (List<Commit> with : cluster.seen().values()) {
            List<Commit> before = with.subList(0, with.size() - 1);
            if (cluster.newestBackupOf(before, Instant.MAX).isEmpty()) {
                continue;
            }
            Consumer<RecoveryTarget> check =
                    target -> {
                        // When
                        Optional<List<Commit>> data =
                                plan(cluster, target, asker).flatMap(cluster::recover);

                        // Then
                        data.ifPresent(restored ->
                                assertThat(restored).as(target.describe()).isEqualTo(before));
                        assertThat(data.isPresent() || cluster.restores() > 0)
                                .as(target.describe())
                                .isTrue();
                    };
            check.accept(
                    new RecoveryTarget(
                            null, SimulatedCluster.end(before.size()), null, null, null));
            check.accept(new RecoveryTarget(null, null, before.size() + 100L, null, null));
        }
    }

    private static boolean isContinued(SimulatedCluster cluster, Instant committed) {
        Instant next = cluster.seen().higherKey(committed);
        return next != null && next.isBefore(committed.plusSeconds(600));
    }

    private static Optional<RestorePlan> plan(
            SimulatedCluster cluster, RecoveryTarget target, Asker asker) {
        try {
            return Optional.of(RestorePlan.of(cluster.repository(), target, asker.of(cluster)));
        } catch (UnreachableTarget e) {
            return Optional.empty();
        }
    }

    private static SimulatedCluster after(List<Step> history) {
        SimulatedCluster cluster = new SimulatedCluster();
        for (Step step : history) {
            switch (step.kind()) {
                case COMMIT -> cluster.commit();
                case BACKUP -> cluster.backUp();
                case EXPIRE -> cluster.expire();
                case FAILOVER -> cluster.failOver(step.number());
                case RESTORE -> {
                    List<List<Commit>> possible =
                            cluster.seen().values().stream()
                                    .filter(data ->
                                            cluster.newestBackupOf(data, Instant.MAX).isPresent())
                                    .toList();
                    cluster.restore(possible.get(step.number() % possible.size()));
                }
            }
        }
        return cluster;
    }
}
