package io.pgbaton.pools.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgpoolPlanTest {

    /** The plan after pg2 was sealed as the primary on timeline 7. */
    private static final PgpoolPlan PLAN =
            new PgpoolPlan(new Target(new Epoch(4), "pg2", "pg2.example", 5432), 7);

    @ParameterizedTest
    @CsvSource({"false, 7, true", "false, 6, false", "false, 8, false", "true, 0, false"})
    void I8_shouldAcceptAsPrimaryOnlyANodeThatWritesOnThePrimarysTimeline(
            boolean recovering, int timeline, boolean there) {
        assertThat(PLAN.fulfilledBy(new ReachedNode(recovering, timeline, Set.of(), true)))
                .isEqualTo(there);
    }

    @Test
    void shouldRouteToTheNodeByItsNumber() {
        // When
        PgpoolAction action = PLAN.nextCommand(backends(true, true, true), false);

        // Then
        assertThat(action).isEqualTo(new PgpoolAction.SetPrimary(2));
    }

    /** pgpool ignores a command that makes a detached backend the primary. */
    @Test
    void shouldAttachANodeBeforeRoutingToIt() {
        // When
        PgpoolAction action = PLAN.nextCommand(backends(true, false, true), false);

        // Then
        assertThat(action).isEqualTo(new PgpoolAction.Attach(2));
    }

    /** Attaching the new primary first would make pgpool wait for the old primary's host. */
    @Test
    void shouldReplaceTheOldPrimaryIfStandbysStayDetached() {
        assertThat(PLAN.nextCommand(backends(true, false, false), true))
                .isEqualTo(new PgpoolAction.Replace(List.of(1), 2));
    }

    @Test
    void shouldReportWhichBackendIsMissing() {
        // When
        PgpoolAction action = PLAN.nextCommand(List.of(new PgpoolBackend(0, "pg1", true)), false);

        // Then
        assertThat(action).asString().contains("no backend pg2.example:5432 (pg2); add it");
    }

    @Test
    void shouldReattachOnlyTheEligibleStandbys() {
        // When
        List<PgpoolBackend> returning =
                PLAN.backendsToAttach(backends(false, true, false), Set.of("pg3", "pg9"));

        // Then
        assertThat(returning).containsExactly(new PgpoolBackend(5, "pg3", false));
    }

    @Test
    void shouldUseOneOfTwoBackendsThatAreTheSameNode() {
        // Given
        List<PgpoolBackend> twice =
                List.of(new PgpoolBackend(1, "pg2", false), new PgpoolBackend(3, "pg2", true));

        // Then
        assertThat(PLAN.nextCommand(twice, false)).isEqualTo(new PgpoolAction.SetPrimary(3));
        assertThat(PLAN.backendsToAttach(twice, Set.of("pg2"))).isEmpty();
    }

    private static List<PgpoolBackend> backends(boolean first, boolean second, boolean third) {
        return List.of(
                new PgpoolBackend(1, "pg1", first),
                new PgpoolBackend(2, "pg2", second),
                new PgpoolBackend(5, "pg3", third));
    }
}
