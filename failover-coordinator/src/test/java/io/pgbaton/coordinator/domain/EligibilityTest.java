package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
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
    private static final List<QuorumRule> PG2_ALONE = List.of(Fixtures.rule(3, "pg1", 1, "pg2"));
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
                arguments(file("pg1").requireNotPrimary("pg1"), "is the primary"),
                arguments(
                        file("pg2").requireNotAbandoned("pg2"),
                        "is the candidate of the open epoch"),
                arguments(file("pg1").requireVoter(PG2_ALONE), "is not a voter"),
                arguments(file("pg2").requireAnotherVoter(SPEC, PG2_ALONE), "is the only voter"),
                arguments(
                        Eligibility.ignoringDeclaration("pg5").requireSeenAsStandby(SEEN),
                        "is unreachable"),
                arguments(file("pg1").requireSeenAsStandby(SEEN), "is not a standby"),
                arguments(
                        file("pg2").requireCaughtUp(SPEC, TOPOLOGY, SEEN),
                        "does not stream through this epoch's replication slot"),
                arguments(
                        file("pg2").requireLowLag(SEEN, "pg1"),
                        "is not among the primary's walsenders"),
                arguments(
                        Eligibility.fromPatroniMember("pg2", false, false, Set.of()),
                        "is not a running Patroni member"),
                arguments(
                        Eligibility.fromPatroniMember("pg2", true, false, Set.of()),
                        "has the tag nofail"),
                arguments(
                        Eligibility.fromPatroniMember("pg2", true, true, Set.of("pg3")),
                        "is not a synchronous standby"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void shouldReportWhyANodeIsIneligible(Eligibility eligibility, String reported) {
        assertThat(eligibility.objection())
                .hasValueSatisfying(o -> assertThat(o).startsWith(reported));
    }

    @Test
    void shouldNotObjectToAnEligibleNode() {
        assertThat(
                        file("pg2")
                                .requireNotPrimary("pg1")
                                .requireNotAbandoned(null)
                                .requireVoter(PG2_ALONE)
                                .requireSeenAsStandby(SEEN)
                                .objection())
                .isEmpty();
        assertThat(Eligibility.fromPatroniMember("pg2", true, true, Set.of("pg2")).objection())
                .isEmpty();
        assertThat(Eligibility.fromPatroniMember("pg2", true, true, Set.of()).objection())
                .isEmpty();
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

    private static String behind(WalPosition own) {
        return file("pg2")
                .requireFurthest(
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
        return Eligibility.fromClusterFile(SPEC, "pg1", Mandate.AUTOMATIC, node);
    }
}
