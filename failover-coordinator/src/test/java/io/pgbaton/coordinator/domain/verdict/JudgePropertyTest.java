package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Tests the conditions under which a primary must never be declared failed, for arbitrary evidence.
 */
class JudgePropertyTest {

    private static final List<String> VANTAGES = List.of("a", "b", "c", "d", "e", "x");
    private static final Duration FRESH = Duration.ofMillis(100);

    /** One vantage's observation of the primary. */
    record Look(
            String vantage, ProbeOutcome outcome, int count, long lasted, Long missing, long age) {}

    enum Voter {
        VOUCHES,
        CUT_OFF,
        UNREACHABLE,
        STALE_CUT_OFF
    }

    /** A generated cluster and its observations. */
    record Situation(int named, int n, List<Voter> voters, boolean pending, List<Look> looks) {

        ClusterSpec spec() {
            return Fixtures.spec(
                    Fixtures.spec(voters.size() + 1).nodes(), VANTAGES.subList(0, named));
        }

        Topology topology() {
            Topology sealed = Fixtures.topology(voters.size() + 1, Math.min(n, voters.size()));
            return pending ? sealed.withPending(Fixtures.rule(3, "pg1", 1, "pg2")) : sealed;
        }

        EvidenceBuilder snapshots() {
            EvidenceBuilder snapshots = new EvidenceBuilder();
            for (Look look : looks) {
                NodeState state =
                        look.outcome == ProbeOutcome.ANSWERED ? EvidenceBuilder.primary() : null;
                NodeObserved seen =
                        EvidenceBuilder.seen(
                                "pg1",
                                look.vantage,
                                look.outcome,
                                look.count,
                                look.lasted,
                                look.missing,
                                state);
                snapshots.put(seen, Duration.ofMillis(look.age));
            }
            for (int i = 0; i < voters.size(); i++) {
                String node = "pg" + (i + 2);
                switch (voters.get(i)) {
                    case VOUCHES -> snapshots.streaming(node);
                    case CUT_OFF -> snapshots.cutOff(node);
                    case STALE_CUT_OFF ->
                            snapshots.cutOff(node).aged(node, Duration.ofMillis(1001));
                    case UNREACHABLE -> {}
                }
            }
            return snapshots;
        }

        boolean allowsFailover(EvidenceBuilder snapshots) {
            return Judge.judge(spec(), topology(), snapshots.evidence()).verdict().allowsFailover();
        }
    }

    @Property
    void shouldNeverDeclareFailedWithoutAMajorityOfTheNamedVantages(
            @ForAll("situations") Situation situation) {
        // When
        boolean allowed = situation.allowsFailover(situation.snapshots());

        // Then
        Set<String> missing =
                situation.looks.stream()
                        .filter(l -> VANTAGES.subList(0, situation.named).contains(l.vantage))
                        .filter(l -> l.age <= 1000)
                        .filter(l ->
                                switch (l.outcome) {
                                    case REFUSED ->
                                            (l.count >= 2 && l.lasted >= 100) || l.missing >= 3000;
                                    case SILENT -> l.missing >= 3000;
                                    case RESTARTING -> l.lasted >= 5000;
                                    case ANSWERED, REJECTED -> false;
                                })
                        .map(Look::vantage)
                        .collect(Collectors.toSet());
        if (missing.size() * 2 <= situation.named) {
            assertThat(allowed).isFalse();
        }
    }

    @Property
    void shouldNeverDeclareFailedWhileEnoughVotersMayAcknowledge(
            @ForAll("situations") Situation situation) {
        // When
        boolean allowed = situation.allowsFailover(situation.snapshots());

        // Then
        Set<String> notCutOff = new TreeSet<>();
        IntStream.range(0, situation.voters.size())
                .filter(i -> situation.voters.get(i) != Voter.CUT_OFF)
                .forEach(i -> notCutOff.add("pg" + (i + 2)));
        for (QuorumRule rule : situation.topology().rules()) {
            if (rule.acknowledgedBy(notCutOff)) {
                assertThat(allowed).isFalse();
            }
        }
    }

    /** The converse: the primary is declared failed when all the required evidence is present. */
    @Property
    void shouldDeclareFailedOnFullEvidence(@ForAll("situations") Situation situation) {
        // Given
        EvidenceBuilder snapshots = new EvidenceBuilder();
        snapshots.refused(
                "pg1", 2, 100, VANTAGES.subList(0, situation.named).toArray(String[]::new));
        situation
                .topology()
                .rules()
                .forEach(r -> snapshots.cutOff(r.voters().toArray(String[]::new)));

        // When
        boolean allowed = situation.allowsFailover(snapshots);

        // Then
        assertThat(allowed).isTrue();
    }

    @Property
    void shouldNotDeclareFailedBecauseOfOneMoreVouchingVoter(
            @ForAll("situations") Situation situation,
            @ForAll @net.jqwik.api.constraints.IntRange(max = 4) int i) {
        // Given
        boolean before = situation.allowsFailover(situation.snapshots());
        List<Voter> voters = new ArrayList<>(situation.voters);
        voters.set(i % voters.size(), Voter.VOUCHES);
        Situation more =
                new Situation(
                        situation.named, situation.n, voters, situation.pending, situation.looks);

        // When
        boolean after = more.allowsFailover(more.snapshots());

        // Then
        assertThat(after && !before).isFalse();
    }

    @Property
    void shouldNotDeclareFailedBecauseOfOneMoreAnsweringVantage(
            @ForAll("situations") Situation situation, @ForAll("vantages") String vantage) {
        // Given
        boolean before = situation.allowsFailover(situation.snapshots());
        EvidenceBuilder snapshots = situation.snapshots().answered("pg1", vantage);

        // When
        boolean after = situation.allowsFailover(snapshots);

        // Then
        assertThat(after && !before).isFalse();
    }

    @Property
    void shouldNeverDeclareFailedOnStaleEvidence(@ForAll("situations") Situation situation) {
        // Given
        EvidenceBuilder snapshots = situation.snapshots().aged("pg1", Duration.ofMillis(1001));

        // When
        boolean allowed = situation.allowsFailover(snapshots);

        // Then
        assertThat(allowed).isFalse();
    }

    @Property
    void shouldNeverDeclareFailedOnStaleVoters(@ForAll("situations") Situation situation) {
        // Given
        EvidenceBuilder snapshots = situation.snapshots();
        IntStream.range(0, situation.voters.size())
                .forEach(i -> snapshots.aged("pg" + (i + 2), Duration.ofMillis(1001)));

        // When
        boolean allowed = situation.allowsFailover(snapshots);

        // Then
        assertThat(allowed).isFalse();
    }

    @Property
    void shouldNeverDeclareFailedWhileTwoNodesAcceptWrites(
            @ForAll("situations") Situation situation) {
        // Given
        EvidenceBuilder snapshots = situation.snapshots();
        snapshots.put(
                EvidenceBuilder.seen(
                        "pg1", "x", ProbeOutcome.ANSWERED, 1, 0, EvidenceBuilder.primary()),
                FRESH);
        snapshots.state("pg2", EvidenceBuilder.primary(), "a", "b", "c");

        // When
        boolean allowed = situation.allowsFailover(snapshots);

        // Then
        assertThat(allowed).isFalse();
    }

    @Provide
    Arbitrary<String> vantages() {
        return Arbitraries.of(VANTAGES);
    }

    @Provide
    Arbitrary<Situation> situations() {
        Arbitrary<Look> look =
                Combinators.combine(
                                Arbitraries.of(VANTAGES),
                                // Most probes fail, because otherwise hardly any case would declare
                                // the primary failed.
                                Arbitraries.frequencyOf(
                                        net.jqwik.api.Tuple.of(
                                                6, Arbitraries.of(ProbeOutcome.REFUSED)),
                                        net.jqwik.api.Tuple.of(
                                                4, Arbitraries.of(ProbeOutcome.values()))),
                                Arbitraries.of(1, 2, 2, 9),
                                Arbitraries.of(0L, 99L, 100L, 2999L, 3000L, 4999L, 5000L),
                                Arbitraries.of(0L, 99L, 2999L, 3000L),
                                Arbitraries.of(0L, 100L, 100L, 1000L, 1001L))
                        .as(Look::new);
        Arbitrary<Voter> voter =
                Arbitraries.of(
                        Voter.CUT_OFF,
                        Voter.CUT_OFF,
                        Voter.VOUCHES,
                        Voter.UNREACHABLE,
                        Voter.STALE_CUT_OFF);
        return Combinators.combine(
                        Arbitraries.integers().between(1, 5),
                        Arbitraries.integers().between(1, 3),
                        voter.list().ofMinSize(1).ofMaxSize(5),
                        Arbitraries.of(true, false),
                        look.list().ofMaxSize(8))
                .as(Situation::new);
    }
}
