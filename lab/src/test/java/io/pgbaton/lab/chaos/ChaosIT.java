package io.pgbaton.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.chaos.fault.FaultKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Injects twelve faults with a fixed seed under load, like {@code ./pgbaton chaos --faults 12
 * --seed 1909}.
 */
@Tag("long-failover")
class ChaosIT {
    private static final long SEED = 1909;
    private static final int FAULTS = 12;

    @Test
    void shouldLoseNoDataAndRecoverFromEachFault() {
        assertSurvives(FaultPlan.of(SEED, FAULTS, List.of(FaultKind.values())));
    }

    @Test
    void shouldKeepItsPrimaryAndRecoverWhenCpuTimeIsShort() {
        assertSurvives(
                FaultPlan.crossed(
                        SEED,
                        3,
                        List.of(
                                FaultKind.PRIMARY_STARVED,
                                FaultKind.MONITORS_STARVED,
                                FaultKind.MACHINE_STARVED),
                        0));
    }

    private static void assertSurvives(FaultPlan plan) {

        // When
        ChaosReport report =
                new ChaosRun(
                                () -> Lab.builder().everything().newestPostgres().start(),
                                plan,
                                result -> System.out.println("chaos: " + result))
                        .run();

        // Then
        assertThat(report.violations()).as("%s", report.rounds()).isEmpty();
        assertThat(report.rounds()).hasSameSizeAs(plan.rounds());
    }
}
