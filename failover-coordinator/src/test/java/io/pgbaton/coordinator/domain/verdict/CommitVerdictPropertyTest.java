package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Tests which verdicts are ruled out, for arbitrary heartbeat outcomes and replication stalls. */
class CommitVerdictPropertyTest {

    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final long SILENCE = 3_000;

    /** One vantage's probe of the primary, and the outcome of its heartbeats there. */
    record Look(
            ProbeOutcome outcome, HeartbeatOutcome heartbeat, long lasted, long epoch, long age) {

        boolean hangs() {
            return outcome == ProbeOutcome.ANSWERED
                    && heartbeat == HeartbeatOutcome.UNANSWERED
                    && lasted >= SILENCE
                    && epoch == 3
                    && age <= 1_000;
        }
    }

    /**
     * A generated case. {@code dry} has, for each streaming voter, the milliseconds for which it
     * has received nothing; a negative value means that it is unreachable.
     */
    record Situation(int n, List<Long> dry, List<Look> looks) {

        ClusterSpec spec() {
            return Fixtures.spec(dry.size() + 1);
        }

        Topology topology() {
            return Fixtures.topology(dry.size() + 1, Math.min(n, dry.size()));
        }

        EvidenceBuilder seen() {
            EvidenceBuilder seen = new EvidenceBuilder();
            for (int i = 0; i < looks.size(); i++) {
                Look look = looks.get(i);
                String vantage = VANTAGES.get(i);
                boolean answered = look.outcome == ProbeOutcome.ANSWERED;
                seen.put(
                        EvidenceBuilder.seen(
                                "pg1",
                                vantage,
                                look.outcome,
                                1,
                                60_000,
                                answered ? EvidenceBuilder.primary() : null),
                        Duration.ofMillis(look.age));
                seen.heartbeat(
                        "pg1",
                        vantage,
                        new NodeObserved.Heartbeat(look.epoch, look.heartbeat, look.lasted));
            }
            for (int i = 0; i < dry.size(); i++) {
                if (dry.get(i) >= 0) {
                    seen.streaming("pg" + (i + 2)).dry("pg" + (i + 2), dry.get(i));
                }
            }
            return seen;
        }

        Judgement judged() {
            return judged(seen());
        }

        Judgement judged(EvidenceBuilder seen) {
            return Judge.judge(spec(), topology(), seen.evidence());
        }
    }

    private static boolean stuck(Judgement judgement) {
        return judgement.verdict() instanceof Verdict.Stuck;
    }

    @Property
    void shouldReportStuckOnlyIfCommitsHangForAMajorityAndTooFewVotersReceiveWal(
            @ForAll("situations") Situation situation) {
        // When
        boolean stuck = stuck(situation.judged());

        // Then
        long hanging = situation.looks.stream().filter(Look::hangs).count();
        Set<String> maybeFed =
                IntStream.range(0, situation.dry.size())
                        .filter(i -> situation.dry.get(i) < SILENCE)
                        .mapToObj(i -> "pg" + (i + 2))
                        .collect(Collectors.toSet());
        QuorumRule rule = situation.topology().rule();
        assertThat(stuck).isEqualTo(hanging >= 2 && !rule.acknowledgedBy(maybeFed));
    }

    @Property
    void shouldNeverDeclareFailedByItself(@ForAll("situations") Situation situation) {
        // When
        Verdict verdict = situation.judged().verdict();

        // Then
        assertThat(verdict.allowsFailover()).isFalse();
    }

    @Property
    void shouldNotBecomeStuckBecauseOfOneMoreCommit(
            @ForAll("situations") Situation situation, @ForAll @IntRange(max = 2) int vantage) {
        // Given
        boolean before = stuck(situation.judged());
        EvidenceBuilder seen =
                situation
                        .seen()
                        .heartbeat(
                                "pg1",
                                VANTAGES.get(vantage),
                                new NodeObserved.Heartbeat(3, HeartbeatOutcome.COMMITTED, 9_000));

        // When
        boolean after = stuck(situation.judged(seen));

        // Then
        assertThat(after && !before).isFalse();
    }

    @Property
    void shouldNotBecomeStuckBecauseOneMoreVoterReceivesWal(
            @ForAll("situations") Situation situation, @ForAll @IntRange(max = 3) int voter) {
        // Given
        boolean before = stuck(situation.judged());
        String node = "pg" + (voter % situation.dry.size() + 2);
        EvidenceBuilder seen = situation.seen().streaming(node).dry(node, 0);

        // When
        boolean after = stuck(situation.judged(seen));

        // Then
        assertThat(after && !before).isFalse();
    }

    @Provide
    Arbitrary<Situation> situations() {
        Arbitrary<Look> look =
                Combinators.combine(
                                Arbitraries.of(
                                        ProbeOutcome.ANSWERED,
                                        ProbeOutcome.ANSWERED,
                                        ProbeOutcome.ANSWERED,
                                        ProbeOutcome.REJECTED,
                                        ProbeOutcome.SILENT),
                                Arbitraries.of(
                                        HeartbeatOutcome.UNANSWERED,
                                        HeartbeatOutcome.UNANSWERED,
                                        HeartbeatOutcome.UNANSWERED,
                                        HeartbeatOutcome.COMMITTED,
                                        HeartbeatOutcome.DISK_FULL,
                                        HeartbeatOutcome.FAILED),
                                Arbitraries.of(0L, 2_999L, 3_000L, 60_000L),
                                Arbitraries.of(3L, 3L, 3L, 2L),
                                Arbitraries.of(0L, 100L, 1_000L, 1_001L))
                        .as(Look::new);
        return Combinators.combine(
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.of(-1L, 0L, 2_999L, 3_000L, 9_000L, 60_000L)
                                .list()
                                .ofMinSize(1)
                                .ofMaxSize(4),
                        look.list().ofSize(3))
                .as(Situation::new);
    }
}
