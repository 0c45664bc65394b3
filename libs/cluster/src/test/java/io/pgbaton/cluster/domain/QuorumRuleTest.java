package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the quorum arithmetic of I2 and I3 for every subset of up to seven voters. */
class QuorumRuleTest {

    @Property
    void shouldIntersectEveryAcknowledgingSetWithEveryAcceptedRevocation(
            @ForAll("rules") QuorumRule rule) {
        // When
        List<SortedSet<String>> accepted = subsets(rule).filter(rule::enoughRevoked).toList();

        // Then
        assertThat(accepted).isNotEmpty();
        assertThat(subsets(rule).filter(rule::acknowledgedBy))
                .isNotEmpty()
                .allSatisfy(acknowledging ->
                        assertThat(accepted)
                                .noneMatch(r -> Collections.disjoint(r, acknowledging)));
    }

    @Property
    void shouldLeaveTooFewToAcknowledgeOnceRevoked(@ForAll("rules") QuorumRule rule) {
        // When
        List<SortedSet<String>> accepted = subsets(rule).filter(rule::enoughRevoked).toList();

        // Then
        assertThat(accepted)
                .allSatisfy(revoked -> {
                    SortedSet<String> left = new TreeSet<>(rule.voters());
                    left.removeAll(revoked);
                    assertThat(rule.acknowledgedBy(left)).isFalse();
                    assertThat(rule.cannotAcknowledgeWithout(revoked)).isTrue();
                });
    }

    @Property
    void shouldMakeAnyTwoAcceptedRevocationsIntersect(@ForAll("rules") QuorumRule rule) {
        // When
        List<SortedSet<String>> accepted = subsets(rule).filter(rule::enoughRevoked).toList();

        // Then
        assertThat(accepted)
                .allSatisfy(one ->
                        assertThat(accepted).noneMatch(two -> Collections.disjoint(one, two)));
    }

    @Property
    void shouldRequireNoMoreRevocationsThanNecessary(@ForAll("rules") QuorumRule rule) {
        // Given
        int oneLess = rule.revocationsNeeded() - 1;

        // When
        List<SortedSet<String>> less = subsets(rule).filter(s -> s.size() == oneLess).toList();

        // Then
        boolean couldMissACommit =
                less.stream()
                        .anyMatch(r ->
                                subsets(rule)
                                        .filter(rule::acknowledgedBy)
                                        .anyMatch(a -> Collections.disjoint(a, r)));
        boolean couldMissARecovery =
                less.stream()
                        .anyMatch(r -> less.stream().anyMatch(o -> Collections.disjoint(o, r)));
        assertThat(couldMissACommit || couldMissARecovery).isTrue();
    }

    @Property
    void shouldBeStarvedExactlyWhenTheRestCannotAcknowledge(@ForAll("rules") QuorumRule rule) {
        // When
        List<SortedSet<String>> cuts = subsets(rule).toList();

        // Then
        assertThat(cuts)
                .allSatisfy(cut -> {
                    SortedSet<String> left = new TreeSet<>(rule.voters());
                    left.removeAll(cut);
                    assertThat(rule.cannotAcknowledgeWithout(cut))
                            .isEqualTo(!rule.acknowledgedBy(left));
                });
    }

    @Property
    void shouldCountOnlyItsOwnVoters(@ForAll("rules") QuorumRule rule) {
        // Given
        Set<String> strangers = Set.of("x1", "x2", "x3", "x4", "x5", "x6", "x7", "primary");

        // When
        boolean counted =
                rule.enoughRevoked(strangers)
                        || rule.acknowledgedBy(strangers)
                        || rule.cannotAcknowledgeWithout(strangers);

        // Then
        assertThat(counted).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1", "2, 1, 2", "2, 2, 2", "3, 1, 3", "3, 2, 2", "3, 3, 2", "4, 2, 3", "4, 3, 3",
        "5, 2, 4", "7, 1, 7", "7, 4, 4", "7, 7, 4"
    })
    void shouldRequireTheExpectedNumberOfRevocations(int voters, int n, int needed) {
        // When
        int revocations = rule(voters, n).revocationsNeeded();

        // Then
        assertThat(revocations).isEqualTo(needed);
    }

    /**
     * With n = 0 the primary acknowledges commits by itself. Revocations prove nothing, but any two
     * recoveries must still overlap.
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3"})
    void shouldRequireOnlyAMajorityIfCommitsAreAsynchronous(int voters, int needed) {
        // When
        QuorumRule rule = rule(voters, 0);

        // Then
        assertThat(rule.synchronous()).isFalse();
        assertThat(rule.revocationsNeeded()).isEqualTo(needed);
        assertThat(rule.acknowledgedBy(Set.of())).isTrue();
        assertThat(rule.standbyNames().value()).isEmpty();
    }

    /**
     * With n = 0 the primary can always acknowledge commits, so the only sign of its failure is
     * that all voters are cut off from it.
     */
    @Test
    void shouldBeStarvedWithoutAnyVoterIfCommitsAreAsynchronous() {
        // When
        QuorumRule rule = rule(2, 0);

        // Then
        assertThat(rule.cannotAcknowledgeWithout(Set.of("v1"))).isFalse();
        assertThat(rule.cannotAcknowledgeWithout(Set.of("v1", "v2"))).isTrue();
    }

    @Test
    void shouldFormatSynchronousStandbyNames() {
        // When
        StandbyNames names = rule(2, 1).standbyNames();

        // Then
        assertThat(names.value()).isEqualTo("ANY 1 (\"v1\", \"v2\")");
        assertThat(rule(2, 1)).hasToString("epoch 3, primary, ANY 1 (\"v1\", \"v2\")");
    }

    @Test
    void shouldRefuseARuleWithoutVoters() {
        // When, Then
        assertThatIllegalArgumentException().isThrownBy(() -> rule(0, 1));
    }

    @ParameterizedTest
    @CsvSource({"2, -1", "2, 3", "1, 2"})
    void shouldRefuseAnImpossibleCount(int voters, int n) {
        // When, Then
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rule(voters, n))
                .withMessage("ANY " + n + " of " + voters + " voters is impossible");
    }

    @Test
    void shouldRefuseThePrimaryAsItsOwnVoter() {
        // When, Then
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg1", "pg2")), 1))
                .withMessageContaining("pg1");
    }

    @Test
    void shouldCopyTheVoterSetDefensively() {
        // Given
        SortedSet<String> voters = new TreeSet<>(List.of("pg2"));
        QuorumRule rule = new QuorumRule(Epoch.FIRST, "pg1", voters, 1);

        // When
        voters.add("pg3");

        // Then
        assertThat(rule.voters()).containsExactly("pg2");
    }

    @Provide
    Arbitrary<QuorumRule> rules() {
        return Arbitraries.integers()
                .between(1, 7)
                .flatMap(voters ->
                        Arbitraries.integers().between(1, voters).map(n -> rule(voters, n)));
    }

    private static QuorumRule rule(int voters, int n) {
        SortedSet<String> names = new TreeSet<>();
        IntStream.rangeClosed(1, voters).forEach(i -> names.add("v" + i));
        return new QuorumRule(new Epoch(3), "primary", names, n);
    }

    private static java.util.stream.Stream<SortedSet<String>> subsets(QuorumRule rule) {
        List<String> voters = new ArrayList<>(rule.voters());
        return IntStream.range(0, 1 << voters.size())
                .mapToObj(bits -> {
                    SortedSet<String> subset = new TreeSet<>();
                    IntStream.range(0, voters.size())
                            .filter(i -> (bits & 1 << i) != 0)
                            .forEach(i -> subset.add(voters.get(i)));
                    return subset;
                });
    }
}
