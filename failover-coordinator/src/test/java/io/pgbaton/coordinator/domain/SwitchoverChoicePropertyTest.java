package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Tests that the new primary of a switchover has every acknowledged commit [H6], whatever the
 * standbys have received.
 */
class SwitchoverChoicePropertyTest {

    /**
     * A standstill of pg1, and the WAL that its four standbys had at that time.
     *
     * @param flushed the position that pg1 had flushed
     * @param ends the end of each standby's WAL; negated if the standby was not revoked
     * @param n the n of {@code ANY n}
     */
    record Situation(long flushed, List<Long> ends, int n, String wanted) {

        QuorumRule rule() {
            return Fixtures.rule(3, "pg1", n, "pg2", "pg3", "pg4", "pg5");
        }

        List<Revoked> revoked() {
            List<Revoked> all = new ArrayList<>();
            for (int i = 0; i < ends.size(); i++) {
                if (ends.get(i) >= 0) {
                    all.add(
                            CandidateChoiceFixture.revoked(
                                    "pg" + (i + 2),
                                    CandidateChoiceFixture.position(3, 1, ends.get(i)),
                                    "7000",
                                    170011,
                                    false));
                }
            }
            return all;
        }

        /**
         * Returns the furthest position that n voters had flushed, which is the last acknowledged
         * commit.
         */
        long acknowledged() {
            return ends.stream()
                    .map(end -> Math.min(Math.abs(end), flushed))
                    .sorted((a, b) -> Long.compare(b, a))
                    .toList()
                    .get(n - 1);
        }

        CandidateChoice.Outcome choose() {
            return SwitchoverChoice.choose(
                    Fixtures.spec(5),
                    new Epoch(4),
                    wanted,
                    new Lsn(flushed),
                    List.of(rule()),
                    n,
                    revoked());
        }

        Lsn endOf(String node) {
            return revoked().stream()
                    .filter(r -> r.node().equals(node))
                    .findFirst()
                    .orElseThrow()
                    .position()
                    .end();
        }
    }

    @Property
    void shouldLoseNoAcknowledgedCommit(@ForAll("situations") Situation situation) {
        // When
        CandidateChoice.Outcome outcome = situation.choose();

        // Then
        if (outcome instanceof CandidateChoice.Outcome.Chosen(var candidate)) {
            Lsn end = situation.endOf(candidate.node());
            assertThat(end.atLeast(new Lsn(situation.acknowledged()))).isTrue();
            assertThat(end.atLeast(new Lsn(situation.flushed))).isTrue();
        }
    }

    @Property
    void shouldChooseTheRequestedNodeOrNone(@ForAll("situations") Situation situation) {
        // When
        CandidateChoice.Outcome outcome = situation.choose();

        // Then
        switch (outcome) {
            case CandidateChoice.Outcome.Chosen(var candidate) -> {
                assertThat(candidate.node()).isEqualTo(situation.wanted);
                Set<String> revoked =
                        situation.revoked().stream().map(Revoked::node).collect(Collectors.toSet());
                assertThat(situation.rule().enoughRevoked(revoked)).isTrue();
                assertThat(candidate.rule().voters())
                        .isEqualTo(without(new TreeSet<>(revoked), situation.wanted));
            }
            case CandidateChoice.Outcome.Refused(Veto veto, var nodes) -> {
                assertThat(nodes).isNotEmpty();
                assertThat(nodes.values()).noneMatch(String::isBlank);
            }
        }
    }

    @Property
    void shouldAcceptARequestedNodeThatHasAsMuchWalAsAnyOther(
            @ForAll("situations") Situation situation) {
        // Given
        boolean all = situation.ends.stream().allMatch(end -> end >= 0);
        long most = situation.ends.stream().mapToLong(Long::longValue).max().orElseThrow();
        boolean furthest =
                all
                        && situation.endOf(situation.wanted).equals(new Lsn(most))
                        && most >= situation.flushed;

        // When
        CandidateChoice.Outcome outcome = situation.choose();

        // Then
        if (furthest) {
            assertThat(outcome).isInstanceOf(CandidateChoice.Outcome.Chosen.class);
        }
    }

    private static Set<String> without(Set<String> names, String name) {
        names.remove(name);
        return names;
    }

    /**
     * Generates WAL ends close to the standstill position, so that equal, lower and higher
     * positions are all frequent.
     */
    @Provide
    static Arbitrary<Situation> situations() {
        Arbitrary<Long> flushed = Arbitraries.longs().between(1000, 1003);
        Arbitrary<Long> end =
                Arbitraries.frequencyOf(
                        net.jqwik.api.Tuple.of(6, Arbitraries.longs().between(1000, 1004)),
                        net.jqwik.api.Tuple.of(1, Arbitraries.longs().between(-1004, -1000)));
        return Combinators.combine(
                        flushed,
                        end.list().ofSize(4),
                        Arbitraries.integers().between(1, 4),
                        Arbitraries.of("pg2", "pg3", "pg4", "pg5"))
                .as(Situation::new);
    }
}
