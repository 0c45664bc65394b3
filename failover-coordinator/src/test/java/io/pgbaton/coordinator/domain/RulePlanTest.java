package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RulePlanTest {

    private static final Set<String> NOBODY = Set.of();

    private final ClusterSpec four = Fixtures.spec(4);

    @Test
    void shouldLeaveACompleteRuleUnchanged() {
        // When
        Optional<QuorumRule> next = planned(four, rule(1, "pg2", "pg3", "pg4"), all(), NOBODY);

        // Then
        assertThat(next).isEmpty();
    }

    @Test
    void shouldAddAStandbyThatStreamsAgain() {
        // When
        Optional<QuorumRule> next = planned(four, rule(1, "pg2"), Set.of("pg2", "pg4"), NOBODY);

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg4"));
    }

    @Test
    void shouldNotAddAnUndeclaredNodeOrThePrimary() {
        // When
        Optional<QuorumRule> next =
                planned(four, rule(1, "pg2"), Set.of("pg1", "pg2", "pg9"), NOBODY);

        // Then
        assertThat(next).isEmpty();
    }

    @Test
    void shouldNotAddAStandbyThatIsNeverPromoted() {
        // Given
        ClusterSpec spec =
                Fixtures.spec(
                        List.of(
                                Fixtures.node("pg1"),
                                Fixtures.node("pg2"),
                                Fixtures.neverPromote("pg3")));

        // When
        Optional<QuorumRule> next = planned(spec, rule(1, "pg2"), Set.of("pg2", "pg3"), NOBODY);

        // Then
        assertThat(next).isEmpty();
    }

    @Test
    void shouldDropAVoterThatIsGone() {
        // When
        Optional<QuorumRule> next =
                planned(four, rule(1, "pg2", "pg3"), Set.of("pg2"), Set.of("pg3"));

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 1, "pg2"));
    }

    @Test
    void shouldWaitForAVoterThatIsOnlyBrieflyAbsent() {
        // When
        Optional<QuorumRule> next = planned(four, rule(1, "pg2", "pg3"), Set.of("pg2"), NOBODY);

        // Then
        assertThat(next).isEmpty();
    }

    /**
     * With {@code whenShort: block}, writes wait for the two standbys that the cluster file
     * requires.
     */
    @Test
    void shouldNotRequireFewerAcknowledgementsThanConfigured() {
        // Given
        ClusterSpec spec = asking(2, ClusterSpec.WhenShort.BLOCK);

        // When
        Optional<QuorumRule> next =
                planned(spec, rule(2, "pg2", "pg3", "pg4"), Set.of("pg2"), Set.of("pg3", "pg4"));

        // Then
        assertThat(next).isEmpty();
    }

    /**
     * Lowering n weakens the rule, and is a separate step before the missing voters are dropped.
     */
    @Test
    void shouldLowerTheAcknowledgementCountFirstInDegradeMode() {
        // Given
        ClusterSpec spec = asking(2, ClusterSpec.WhenShort.DEGRADE);
        Set<String> gone = Set.of("pg3", "pg4");

        // When
        Optional<QuorumRule> first =
                planned(spec, rule(2, "pg2", "pg3", "pg4"), Set.of("pg2"), gone);
        Optional<QuorumRule> second =
                planned(spec, Fixtures.topology(first.orElseThrow()), Set.of("pg2"), gone);

        // Then
        assertThat(first).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"));
        assertThat(second).contains(Fixtures.rule(3, "pg1", 1, "pg2"));
    }

    @Test
    void shouldKeepTheLastVoterInBlockMode() {
        // When
        Optional<QuorumRule> next =
                planned(four, rule(1, "pg2", "pg3"), NOBODY, Set.of("pg2", "pg3"));

        // Then
        assertThat(next).isEmpty();
    }

    /** With {@code whenShort: degrade}, commits do not wait if no voter is left. */
    @Test
    void shouldRequireNoAcknowledgementIfAllVotersAreGoneInDegradeMode() {
        // Given
        ClusterSpec spec = asking(1, ClusterSpec.WhenShort.DEGRADE);

        // When
        Optional<QuorumRule> next =
                planned(spec, rule(1, "pg2", "pg3"), NOBODY, Set.of("pg2", "pg3"));

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 0, "pg2", "pg3"));
    }

    @Test
    void shouldRequireOneAcknowledgementAgainAsSoonAsAStandbyStreams() {
        // Given
        ClusterSpec spec = asking(1, ClusterSpec.WhenShort.DEGRADE);
        Set<String> gone = Set.of("pg3");

        // When
        Optional<QuorumRule> first = planned(spec, rule(0, "pg2", "pg3"), Set.of("pg2"), gone);
        Optional<QuorumRule> second =
                planned(spec, Fixtures.topology(first.orElseThrow()), Set.of("pg2"), gone);

        // Then
        assertThat(first).contains(Fixtures.rule(3, "pg1", 0, "pg2"));
        assertThat(second).contains(Fixtures.rule(3, "pg1", 1, "pg2"));
    }

    @Test
    void shouldRequireNoAcknowledgementIfNoneIsConfigured() {
        // Given
        ClusterSpec spec = asking(0, ClusterSpec.WhenShort.DEGRADE);

        // When
        Optional<QuorumRule> lowered = planned(spec, rule(1, "pg2", "pg3", "pg4"), all(), NOBODY);
        Optional<QuorumRule> left = planned(spec, rule(0, "pg2", "pg3", "pg4"), all(), NOBODY);

        // Then
        assertThat(lowered).contains(Fixtures.rule(3, "pg1", 0, "pg2", "pg3", "pg4"));
        assertThat(left).isEmpty();
    }

    @Test
    void shouldDropAVoterRemovedFromTheClusterFileAlthoughItStreams() {
        // When
        Optional<QuorumRule> next =
                planned(Fixtures.spec(2), rule(1, "pg2", "pg3"), Set.of("pg2", "pg3"), NOBODY);

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 1, "pg2"));
    }

    /**
     * The new voter is added first, so that replacing a node never leaves the primary without a
     * voter.
     */
    @Test
    void shouldAddBeforeItDrops() {
        // Given
        ClusterSpec spec =
                Fixtures.spec(
                        List.of(Fixtures.node("pg1"), Fixtures.node("pg2"), Fixtures.node("pg4")));

        // When
        Optional<QuorumRule> next =
                planned(spec, rule(1, "pg2", "pg3"), Set.of("pg2", "pg3", "pg4"), NOBODY);

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"));
    }

    @Test
    void shouldRaiseTheCountOnlyAsFarAsVotersStream() {
        // Given
        ClusterSpec spec = asking(3, ClusterSpec.WhenShort.BLOCK);

        // When
        Optional<QuorumRule> next =
                planned(spec, rule(1, "pg2", "pg3", "pg4"), Set.of("pg2", "pg3"), NOBODY);

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 2, "pg2", "pg3", "pg4"));
    }

    @Test
    void shouldLowerTheCountWhenTheFileAsksForLess() {
        // When
        Optional<QuorumRule> next = planned(four, rule(3, "pg2", "pg3", "pg4"), all(), NOBODY);

        // Then
        assertThat(next).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"));
    }

    @Test
    void shouldContinueAChangeInProgress() {
        // Given
        QuorumRule begun = Fixtures.rule(3, "pg1", 1, "pg2", "pg3");

        // When
        Optional<QuorumRule> next =
                planned(four, rule(1, "pg2").withPending(begun), Set.of("pg2"), NOBODY);

        // Then
        assertThat(next).contains(begun);
    }

    /**
     * Otherwise both rules would count until that voter is back, and no failover could satisfy
     * both.
     */
    @Test
    void shouldRollBackAChangeThatCanNoLongerBeConfirmed() {
        // Given
        QuorumRule begun = Fixtures.rule(3, "pg1", 1, "pg2");
        Topology topology = rule(1, "pg2", "pg3").withPending(begun);

        // When
        Optional<QuorumRule> next = planned(four, topology, Set.of("pg3"), Set.of("pg2"));

        // Then
        assertThat(next).contains(topology.rule());
    }

    @Test
    void shouldContinueAChangeIfNeitherRuleCanBeConfirmed() {
        // Given
        QuorumRule begun = Fixtures.rule(3, "pg1", 1, "pg2");

        // When
        Optional<QuorumRule> next =
                planned(four, rule(1, "pg2", "pg3").withPending(begun), NOBODY, Set.of("pg2"));

        // Then
        assertThat(next).contains(begun);
    }

    /** A recovery would have to wait until a delayed voter has replayed all its WAL. */
    @Test
    void shouldExcludeADelayedStandby() {
        // Given
        Set<String> delayed = Set.of("pg4");

        // When
        Optional<QuorumRule> dropped =
                RulePlan.next(four, rule(1, "pg2", "pg3", "pg4"), all(), NOBODY, delayed);
        Optional<QuorumRule> after =
                RulePlan.next(four, rule(1, "pg2", "pg3"), all(), NOBODY, delayed);

        // Then
        assertThat(dropped).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg3"));
        assertThat(after).isEmpty();
    }

    /** A delayed standby's acknowledgement is as good as any other, and is better than none. */
    @Test
    void shouldKeepADelayedStandbyIfTheOthersAreTooFew() {
        // Given
        Set<String> delayed = Set.of("pg4");
        ClusterSpec two = asking(2, ClusterSpec.WhenShort.DEGRADE);

        // When
        Optional<QuorumRule> kept =
                RulePlan.next(two, rule(2, "pg2", "pg4"), Set.of("pg2", "pg4"), NOBODY, delayed);
        Optional<QuorumRule> named =
                RulePlan.next(
                        two, rule(1, "pg2", "pg3"), Set.of("pg2", "pg4"), Set.of("pg3"), delayed);
        Optional<QuorumRule> alone =
                RulePlan.next(
                        asking(0, ClusterSpec.WhenShort.DEGRADE),
                        rule(0, "pg4"),
                        Set.of("pg4"),
                        NOBODY,
                        delayed);

        // Then
        assertThat(kept).isEmpty();
        assertThat(named).contains(Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"));
        assertThat(alone).isEmpty();
    }

    /** Returns the next rule for a cluster without delayed standbys. */
    private static Optional<QuorumRule> planned(
            ClusterSpec spec, Topology topology, Set<String> streaming, Set<String> gone) {
        return RulePlan.next(spec, topology, streaming, gone, Set.of());
    }

    private static Topology rule(int n, String... voters) {
        return Fixtures.topology(Fixtures.rule(3, "pg1", n, voters));
    }

    private static Set<String> all() {
        return Set.of("pg2", "pg3", "pg4");
    }

    private ClusterSpec asking(int n, ClusterSpec.WhenShort whenShort) {
        return Fixtures.asking(four, n, whenShort);
    }
}
