package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Position;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the reasons why a node cannot become the primary, as they are displayed after the node's
 * name.
 */
class EligibilityTest {

    /**
     * A cluster in which pg1 is the primary, pg3 is not promotable, and pg4 is in another region.
     */
    private static final ClusterSpec SPEC =
            FailoverSpecs.with(
                    Fixtures.spec(
                            Fixtures.node("pg1"),
                            Fixtures.node("pg2"),
                            Fixtures.neverPromote("pg3"),
                            Fixtures.node("pg4", "us", 100)),
                    ClusterSpec.Mode.AUTOMATIC,
                    ClusterSpec.Region.SAME);

    private static final Topology TOPOLOGY = Fixtures.topology(4, 1);
    private static final List<DurabilityRule> PG2_ALONE =
            List.of(Fixtures.rule(3, "pg1", 1, "pg2"));
    private static final Evidence SEEN =
            new EvidenceBuilder()
                    .state("pg1", EvidenceBuilder.primary(), "a")
                    .state("pg2", EvidenceBuilder.standby("starting", 9L), "a")
                    .evidence();

    static Stream<Arguments> examples() {
        return Stream.of(
                arguments(file("pg9"), "is not in the cluster file"),
                arguments(file("pg3"), "has promotable: false"),
                arguments(file("pg4"), "is in region us, but failover.region: same requires eu"),
                arguments(file("pg1").after("pg1"), "is the primary"),
                arguments(file("pg2").insteadOf("pg2"), "is the candidate of the open epoch"),
                arguments(file("pg1").votes(PG2_ALONE), "is not a voter"),
                arguments(file("pg2").acknowledged(SPEC, PG2_ALONE), "is the only voter"),
                arguments(Eligibility.anybody("pg5").seen(SEEN), "is unreachable"),
                arguments(file("pg1").seen(SEEN), "is not a standby"),
                arguments(
                        file("pg2").follows(SPEC, TOPOLOGY, SEEN),
                        "does not stream through this epoch's replication slot"),
                arguments(file("pg2").near(SEEN, "pg1"), "is not among the primary's walsenders"),
                arguments(
                        Eligibility.member("pg2", false, false, Set.of()),
                        "is not a running Patroni member"),
                arguments(Eligibility.member("pg2", true, false, Set.of()), "has the tag nofail"),
                arguments(
                        Eligibility.member("pg2", true, true, Set.of("pg3")),
                        "is not a synchronous standby"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void shouldReportWhyANodeIsIneligible(Eligibility eligibility, String told) {
        assertThat(eligibility.objection()).hasValueSatisfying(o -> assertThat(o).startsWith(told));
    }

    @Test
    void shouldNotObjectToAnEligibleNode() {
        assertThat(file("pg2").after("pg1").insteadOf(null).votes(PG2_ALONE).seen(SEEN).objection())
                .isEmpty();
        assertThat(Eligibility.member("pg2", true, true, Set.of("pg2")).objection()).isEmpty();
        assertThat(Eligibility.member("pg2", true, true, Set.of()).objection()).isEmpty();
    }

    /**
     * The reason names the first part of the position that differs, because LSNs on different
     * timelines are not comparable.
     */
    @Test
    void shouldReportHowANodeIsBehind() {
        assertThat(behind(CandidateChoiceFixture.position(3, 1, 1000)))
                .isEqualTo("is behind pg4: 0/3E8 < 0/3E9");
        assertThat(behind(CandidateChoiceFixture.position(3, 0, 9000)))
                .isEqualTo("is behind pg4: timeline 0 < 1");
        assertThat(behind(CandidateChoiceFixture.position(2, 9, 9000)))
                .isEqualTo("is behind pg4: epoch 2 < 3");
    }

    private static String behind(Position own) {
        return file("pg2")
                .among(
                        new TreeMap<>(
                                Map.of(
                                        "pg2",
                                        own,
                                        "pg4",
                                        CandidateChoiceFixture.position(3, 1, 1001))))
                .objection()
                .orElseThrow();
    }

    private static Eligibility file(String node) {
        return Eligibility.declared(SPEC, "pg1", Mandate.AUTOMATIC, node);
    }
}
