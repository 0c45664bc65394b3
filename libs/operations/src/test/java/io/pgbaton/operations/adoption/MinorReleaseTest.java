package io.pgbaton.operations.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the adoption of minor releases that can acknowledge a commit without a standby. */
class MinorReleaseTest {

    private final SurveyOfThree survey = new SurveyOfThree();

    @ParameterizedTest
    @CsvSource({"pg1, 170000, 17.0", "pg3, 170004, 17.4"})
    void I6_shouldRefuseANewClusterWithAnAffectedNode(String node, int number, String release) {
        // Given
        survey.change(node, facts -> facts.version(number));

        // Then
        assertThat(survey.plan(1))
                .isInstanceOfSatisfying(
                        AdoptionPlan.Refused.class,
                        refused -> {
                            assertThat(refused.nodes()).containsOnlyKeys(node);
                            assertThat(refused.nodes().get(node))
                                    .contains("PostgreSQL " + release, "17.5 or later");
                        });
    }

    @Test
    void shouldAcceptTheFixedReleaseAndANodeThatIsNeverPromoted() {
        // Given
        survey.change("pg1", facts -> facts.version(170005));
        survey.change("pg3", facts -> facts.version(170002));
        survey.neverPromoted = Set.of("pg3");

        // Then
        assertThat(survey.plan(1)).isInstanceOf(AdoptionPlan.Feasible.class);
    }

    @Test
    void shouldAdoptAgainAClusterThatEtcdLostInItsFirstEpoch() {
        // Given
        survey.change("pg1", facts -> facts.version(170004).promised(new Promise(Epoch.FIRST, 9)));

        // Then
        assertThat(survey.plan(1)).isInstanceOf(AdoptionPlan.Feasible.class);
    }

    /** Plans a later epoch, as {@code apply --recover} and an in-place restore do. */
    @Test
    void shouldContinueAnAdoptedClusterInALaterEpoch() {
        // Given
        Map<String, NodeFacts> nodes = new TreeMap<>();
        survey.facts.forEach((node, facts) -> nodes.put(node, facts.version(170004).build()));

        // Then
        assertThat(AdoptionPlanner.plan(survey.spec(1), nodes, Map.of(), new Epoch(5)))
                .isInstanceOf(AdoptionPlan.Feasible.class);
    }

    @ParameterizedTest
    @CsvSource({"150012, 15.13", "160008, 16.9"})
    void shouldRefuseEarlyReleasesOfOlderVersions(int version, String fixed) {
        survey.change("pg1", f -> f.version(version));

        assertThat(survey.plan(1))
                .isInstanceOfSatisfying(
                        AdoptionPlan.Refused.class,
                        refused ->
                                assertThat(refused.nodes().get("pg1"))
                                        .contains(fixed + " or later"));
    }

    @ParameterizedTest
    @CsvSource({"150013, 2", "160009, 1", "170005, 0", "180000, 0", "190000, 0", "200000, 1"})
    void shouldAdoptEachSupportedVersionWithItsWarnings(int version, int warnings) {
        List.of("pg1", "pg2", "pg3").forEach(node -> survey.change(node, f -> f.version(version)));

        assertThat(survey.plan(1))
                .isInstanceOfSatisfying(
                        AdoptionPlan.Feasible.class,
                        feasible -> assertThat(feasible.warnings()).hasSize(warnings));
    }
}
