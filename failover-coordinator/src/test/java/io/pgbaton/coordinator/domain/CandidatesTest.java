package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the prediction of which node could be promoted, before any standby is revoked. */
class CandidatesTest {

    @Test
    void shouldNotChooseANodeThatIsBehind() {
        // Given
        Candidates candidates = of(Map.of("pg2", at(1, "0/3000000"), "pg3", at(1, "0/3000001")));

        // When, Then
        assertThat(candidates.objection("pg2")).contains("is behind pg3: 0/3000000 < 0/3000001");
        assertThat(candidates.objection("pg3")).isEmpty();
        assertThat(candidates.best(null)).isEqualTo("pg3");
    }

    @Test
    void shouldPreferTheNewerTimelineToTheLongerWal() {
        // Given
        Candidates candidates = of(Map.of("pg2", at(2, "0/1"), "pg3", at(1, "0/3000000")));

        // When, Then
        assertThat(candidates.objection("pg3")).contains("is behind pg2: timeline 1 < 2");
        assertThat(candidates.best(null)).isEqualTo("pg2");
    }

    @Test
    void shouldPreferANodeWhoseWalPositionIsKnown() {
        // Given
        Candidates candidates = of(Map.of("pg2", at(1, null), "pg3", at(1, "0/1")));

        // When, Then
        assertThat(candidates.best(null)).isEqualTo("pg3");
        assertThat(candidates.walEndText("pg2")).isEqualTo("an unknown position");
        assertThat(candidates.walEndText("pg3")).isEqualTo("0/1");
        assertThat(candidates.walEndText("pg9")).isEqualTo("an unknown position");
    }

    @Test
    void shouldPreferAReadyNodeOnlyAmongEquals() {
        assertThat(of(Map.of("pg2", at(1, "0/9"), "pg3", at(1, "0/9")), "pg2").best(null))
                .isEqualTo("pg3");
        assertThat(of(Map.of("pg2", at(1, "0/9"), "pg3", at(1, "0/8")), "pg2").best(null))
                .isEqualTo("pg2");
    }

    @Test
    void shouldConsiderOnlyTheRequestedNode() {
        // Given
        Candidates equals = of(Map.of("pg2", at(1, "0/9"), "pg3", at(1, "0/9")));

        // When, Then
        assertThat(equals.best(null)).isEqualTo("pg2");
        assertThat(equals.best("pg3")).isEqualTo("pg3");
        assertThat(equals.best("pg4")).isNull();
    }

    private static Candidates of(Map<String, NodeState> heard, String... notReady) {
        ClusterSpec spec = Fixtures.specNeverPromoting(4, "pg4");
        return new Candidates(
                spec,
                Fixtures.topology(3, 1).withNotReady(Set.of(notReady)),
                new TreeMap<>(heard),
                node -> Eligibility.fromClusterFile(spec, "pg1", Mandate.AUTOMATIC, node));
    }

    private static NodeState at(int timeline, @Nullable String end) {
        return new NodeState(
                true, timeline, null, end, end, false, false, "", null, "7000", 170011, List.of(),
                null, List.of(), Map.of(), null, null, null, null, null);
    }
}
