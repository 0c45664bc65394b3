package io.pgbaton.coordinator.parameters;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.domain.ManagedParameters.Entry;
import io.pgbaton.coordinator.parameters.NodeParameters.State;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterPlanTest {

    private static final String BUFFERS = "shared_buffers";
    private static final ManagedParameters RECORDED =
            ManagedParameters.NONE.with(BUFFERS, new Entry("1GB", "8192", null));

    @Test
    void shouldRecordTheRunningValueAsTheFallback() {
        // Given
        NodeParameters node = node(ManagedParameters.NONE, BUFFERS, state(null, false));

        // When
        ParameterPlan plan = plan(Map.of(BUFFERS, "1GB"), node);

        // Then
        assertThat(plan.writes()).isEqualTo(Map.of(BUFFERS, Optional.of("1GB")));
        assertThat(plan.record()).isEqualTo(RECORDED);
    }

    @Test
    void shouldChangeNothingOnANodeThatHasTheValueUnlessItsReloadIsInDoubt() {
        // Given
        NodeParameters node = node(RECORDED, BUFFERS, state("1GB", true));
        NodeParameters interrupted =
                node(new ManagedParameters(RECORDED.entries(), true), BUFFERS, state("1GB", true));

        // Then
        assertThat(plan(Map.of(BUFFERS, "1GB"), node).isDoneOn(node)).isTrue();
        assertThat(plan(Map.of(BUFFERS, "1GB"), interrupted).isDoneOn(interrupted)).isFalse();
    }

    @Test
    void shouldKeepTheFallbackOfARemovedParameterUntilTheRestart() {
        // When
        ParameterPlan first = plan(Map.of(), node(RECORDED, BUFFERS, state("1GB", false)));
        ParameterPlan pending = plan(Map.of(), node(first.record(), BUFFERS, state(null, true)));
        ParameterPlan last = plan(Map.of(), node(first.record(), BUFFERS, state(null, false)));

        // Then
        assertThat(first.writes()).isEqualTo(Map.of(BUFFERS, Optional.empty()));
        assertThat(pending.record().entries())
                .containsEntry(BUFFERS, new Entry(null, "8192", null));
        assertThat(last.record()).isEqualTo(ManagedParameters.NONE);
    }

    @Test
    void shouldWriteTheRunningValueBeforeItResetsAParameterThatNeverTookEffect() {
        // When
        ParameterPlan first = plan(Map.of(), node(RECORDED, BUFFERS, state("1GB", true)));
        ParameterPlan second = plan(Map.of(), node(first.record(), BUFFERS, state("8192", false)));

        // Then
        assertThat(first.writes()).isEqualTo(Map.of(BUFFERS, Optional.of("8192")));
        assertThat(first.needsAnotherPass()).isTrue();
        assertThat(second.writes()).isEqualTo(Map.of(BUFFERS, Optional.empty()));
        assertThat(second.needsAnotherPass()).isFalse();
    }

    @Test
    void shouldWithdrawARejectedValueOnlyFromNodesThatDoNotRunWithIt() {
        // Given
        Map<String, String> declared = Map.of(BUFFERS, "1GB");
        Map<String, String> rejected = Map.of(BUFFERS, "rolled back");

        // When
        ParameterPlan waiting =
                ParameterPlan.of(
                        declared, rejected, node(RECORDED, BUFFERS, state("1GB", true)), "c");
        ParameterPlan running =
                ParameterPlan.of(
                        declared, rejected, node(RECORDED, BUFFERS, state("1GB", false)), "c");

        // Then
        assertThat(waiting.writes()).isEqualTo(Map.of(BUFFERS, Optional.of("8192")));
        assertThat(waiting.refusals()).isEqualTo(rejected);
        assertThat(running.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "min_wal_size, 32, true",
        "min_wal_size, 31MB, false",
        "max_wal_size, 32767kB, false",
        "max_wal_size, 1 GB, true",
        "max_replication_slots, 6, true",
        "max_replication_slots, 5, false"
    })
    void shouldRefuseValuesThatNoRollbackWouldCatch(String name, String value, boolean accepted) {
        // When
        ParameterPlan plan =
                plan(Map.of(name, value), node(ManagedParameters.NONE, name, state(null, false)));

        // Then
        assertThat(plan.writes().containsKey(name)).isEqualTo(accepted);
        assertThat(plan.refusals().containsKey(name)).isNotEqualTo(accepted);
    }

    @Test
    void shouldReportAParameterThatTheCommandLineOverrides() {
        // Given
        State state = new State("postmaster", "8192", null, true, true, false);

        // When
        ParameterPlan plan =
                plan(Map.of(BUFFERS, "1GB"), node(ManagedParameters.NONE, BUFFERS, state));

        // Then
        assertThat(plan.refusals().get(BUFFERS)).contains("command line");
        assertThat(plan.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pgaudit                      | pgbaton_commit_guard              |                               | pgaudit,pgbaton_commit_guard
                    pgaudit                      | "$libdir/pgbaton_commit_guard.so" |                               | pgaudit,pgbaton_commit_guard
                    pgaudit                      | pgaudit                           | pgaudit, pgbaton_commit_guard |
                    pgbaton_commit_guard,pgaudit | pgbaton_commit_guard              |                               | pgbaton_commit_guard,pgaudit
                    pgaudit                      | old_pgbaton_commit_guard          |                               | pgaudit
                    """)
    void shouldKeepTheCommitGuardInADeclaredListOfLibraries(
            String declared, String running, @Nullable String written, @Nullable String write) {
        // Given
        String name = "shared_preload_libraries";
        State state = new State("postmaster", running, written, true, false, false);

        // When
        ParameterPlan plan =
                plan(Map.of(name, declared), node(ManagedParameters.NONE, name, state));

        // Then
        assertThat(plan.writes().getOrDefault(name, Optional.empty()))
                .isEqualTo(Optional.ofNullable(write));
    }

    private static ParameterPlan plan(Map<String, String> declared, NodeParameters node) {
        return ParameterPlan.of(declared, Map.of(), node, "pgbaton");
    }

    private static State state(@Nullable String written, boolean pending) {
        return new State("postmaster", "8192", written, true, false, pending);
    }

    private static NodeParameters node(ManagedParameters recorded, String name, State state) {
        return new NodeParameters(recorded, Map.of(name, state), 6, 16 << 20);
    }
}
