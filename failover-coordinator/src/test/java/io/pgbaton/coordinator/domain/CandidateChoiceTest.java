package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which node replaces pg1 in epoch 5 and under which quorum rule, or why none does. The nodes
 * are pg1 to pg4. The table has these columns:
 *
 * <ul>
 *   <li>cluster: a node's region and priority, or that it is not promotable; {@code unready} if pg2
 *       is not ready
 *   <li>order: the node that an operator requests ({@code to}), or the missing voter that the
 *       operator takes responsibility for ({@code without}); empty for an automatic failover
 *   <li>rules: the current quorum rule, followed by other rules that count
 *   <li>revoked: each revoked node with the end of its WAL, and anything unusual about it
 * </ul>
 */
class CandidateChoiceTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    # why                          | cluster               | order         | rules                  | revoked                          | outcome
                    the furthest                   |                       |               | 1 of pg2 pg3           | pg2@20 pg3@21                    | pg3, 1 of pg2
                    a newer epoch, not more log    |                       |               | 1 of pg2 pg3           | pg2@99:epoch-2 pg3@20            | pg3, 1 of pg2
                    no non-voter, however far      |                       |               | 1 of pg2 pg3           | pg2@20 pg3@19 pg4@99             | pg2, 1 of pg3
                    a voter of an unsealed rule    |                       |               | 1 of pg2 pg3; 1 of pg4 | pg2@20 pg3@20 pg4@21             | pg4, 1 of pg2 pg3
                    as many as acknowledged before |                       |               | 2 of pg2 pg3 pg4       | pg2@20 pg3@20 pg4@20             | pg2, 2 of pg3 pg4
                    nobody else is there to follow |                       |               | 1 of pg2               | pg2@20                           | pg2, 1 of pg1 pg3 pg4
                    the same, and it may degrade   | degrade               |               | 1 of pg2               | pg2@20                           | pg2, 0 of pg1 pg3 pg4
                    it may degrade and need not    | degrade               |               | 0 of pg2 pg3           | pg2@20 pg3@19                    | pg2, 1 of pg3
                    among equals the first by name |                       |               | 1 of pg2 pg3           | pg3@20 pg2@20                    | pg2, 1 of pg3
                    ... the region before priority | pg2:us:900 pg4:eu:101 |               | 2 of pg2 pg3 pg4       | pg2@20 pg3@20 pg4@20             | pg4, 2 of pg2 pg3
                    ... priority, nobody at home   | pg2:us:10 pg3:asia:20 |               | 1 of pg2 pg3           | pg2@20 pg3@20                    | pg3, 1 of pg2
                    ... who may be promoted        | pg2:never             |               | 1 of pg2 pg3           | pg2@20 pg3@20                    | pg3, 1 of pg2
                    ... readiness before all else  | unready pg3:us:1      |               | 1 of pg2 pg3           | pg2@20 pg3@20                    | pg3, 1 of pg2
                    the furthest is not ready      | unready               |               | 1 of pg2 pg3           | pg2@21 pg3@20                    | pg2, 1 of pg3
                    a preferred one that is behind | pg2:eu:900 pg3:us:1   |               | 1 of pg2 pg3           | pg2@20 pg3@21                    | pg3, 1 of pg2
                    the furthest is never promoted | pg2:never             |               | 1 of pg2 pg3           | pg2@21 pg3@20                    | best-not-promotable: pg2 has promotable: false; pg3 is behind pg2: 0/20 < 0/21
                    ... is delayed                 |                       |               | 1 of pg2 pg3           | pg2@21:delayed pg3@20            | best-not-promotable: pg2 applies WAL with a delay; pg3 is behind pg2: 0/20 < 0/21
                    ... runs an older version      |                       |               | 1 of pg2 pg3           | pg2@21 pg3@20:v18                | best-not-promotable: pg2 runs an older major version; pg3 is behind pg2: 0/20 < 0/21
                    ... an older minor version     |                       |               | 1 of pg2 pg3           | pg2@21 pg3@20:v17.99             | pg2, 1 of pg3
                    ... is not in the file         |                       |               | 1 of pg2 pg9           | pg2@20 pg9@21                    | best-not-promotable: pg2 is behind pg9: 0/20 < 0/21; pg9 is not in the cluster file
                    ... is abroad                  | same pg2:us:900       |               | 1 of pg2 pg3           | pg2@21 pg3@20                    | best-not-promotable: pg2 is in region us, but failover.region: same requires eu; pg3 is behind pg2: 0/20 < 0/21
                    ... and a person goes there    | same pg2:us:900       | person        | 1 of pg2 pg3           | pg2@21 pg3@20                    | pg2, 1 of pg3
                    a voter is missing             |                       |               | 1 of pg2 pg3           | pg2@20                           | too-few-revoked: pg3 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 1 (pg2, pg3)
                    one of three may be missing    |                       |               | 2 of pg2 pg3 pg4       | pg2@20 pg4@20                    | pg2, 1 of pg4
                    one of two may not             |                       |               | 2 of pg2 pg3           | pg2@20                           | too-few-revoked: pg3 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 2 (pg2, pg3)
                    a non-voter proves nothing     |                       |               | 1 of pg2 pg3           | pg2@20 pg4@99                    | too-few-revoked: pg3 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 1 (pg2, pg3)
                    V7: an unsealed rule counts    |                       |               | 2 of pg2 pg3; 1 of pg4 | pg2@20 pg3@20                    | too-few-revoked: pg4 was not revoked, and may have acknowledged commits under the quorum rule of epoch 4, pg1, ANY 1 (pg4)
                    another system, two are enough |                       |               | 2 of pg2 pg3 pg4       | pg2@99:alien pg3@20 pg4@21       | pg4, 1 of pg3
                    another system, one is not     |                       |               | 1 of pg2 pg3           | pg2@99:alien pg3@20              | too-few-revoked: pg2 has a different system identifier: 6666; pg3 has a different system identifier: 7000
                    another system among reasons   | pg3:never pg4:never   |               | 2 of pg2 pg3 pg4       | pg2@99:alien pg3@20 pg4@20       | best-not-promotable: pg2 has a different system identifier: 6666; pg3 has promotable: false; pg4 has promotable: false
                    somebody answers for a voter   |                       | without pg3   | 1 of pg2 pg3           | pg2@20                           | pg2, 1 of pg1 pg3 pg4
                    ... for another one            |                       | without pg3   | 2 of pg2 pg3 pg4       | pg3@20                           | too-few-revoked: pg2 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 2 (pg2, pg3, pg4); pg4 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 2 (pg2, pg3, pg4)
                    ... and nobody's log is there  |                       | without pg2   | 1 of pg2               |                                  | too-few-revoked: pg2 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 1 (pg2)
                    ... and a non-voter has more   |                       | without pg3   | 1 of pg2 pg3           | pg2@20 pg4@21                    | pg4, 1 of pg2
                    ... and that one never votes   | pg4:never             | without pg3   | 1 of pg2 pg3           | pg2@20 pg4@19                    | pg2, 1 of pg1 pg3
                    ... and a promotion is open    |                       | without pg3   | 1 of pg2 pg3           | pg2@20:unsealed                  | best-not-promotable: pg2 has a promotion in its WAL that was never sealed
                    ... and there are two systems  |                       | without pg4   | 2 of pg2 pg3 pg4       | pg2@20 pg3@19:alien              | too-few-revoked: pg2 has a different system identifier: 7000; pg3 has a different system identifier: 6666; pg4 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 2 (pg2, pg3, pg4)
                    a promotion that proofs cover  |                       |               | 1 of pg2               | pg2@20:unsealed                  | pg2, 1 of pg1 pg3 pg4
                    somebody asks for an equal     |                       | to pg3        | 1 of pg2 pg3           | pg2@20 pg3@20                    | pg3, 1 of pg2
                    ... for one that is behind     |                       | to pg2        | 1 of pg2 pg3           | pg2@20 pg3@21                    | best-not-promotable: pg2 is behind pg3: 0/20 < 0/21
                    ... for one that may not be    | pg2:never             | to pg2        | 1 of pg2 pg3           | pg2@20 pg3@20                    | best-not-promotable: pg2 has promotable: false
                    ... for a non-voter            |                       | to pg4        | 1 of pg2 pg3           | pg2@20 pg3@20 pg4@99             | best-not-promotable: pg4 is not a voter
                    ... for one that is missing    |                       | to pg4        | 2 of pg2 pg3 pg4       | pg2@20 pg3@20                    | best-not-promotable: pg4 was not revoked, and may have acknowledged commits under the quorum rule of epoch 3, pg1, ANY 2 (pg2, pg3, pg4)
                    """)
    void shouldChooseTheFurthestNodeOrNone(
            String why,
            @Nullable String cluster,
            @Nullable String order,
            String rules,
            @Nullable String revoked,
            String outcome) {
        // Given
        List<QuorumRule> counted = rules(rules);

        // When
        CandidateChoice.Outcome chosen =
                CandidateChoice.choose(
                        spec(words(cluster)),
                        new Epoch(5),
                        "pg1",
                        counted,
                        counted.getFirst().n(),
                        words(revoked).stream().map(CandidateChoiceTest::log).toList(),
                        mandate(words(order)),
                        Branches.Check.NONE,
                        words(cluster).contains("unready") ? Set.of("pg2") : Set.of());

        // Then
        assertThat(told(chosen)).isEqualTo(outcome);
    }

    @Test
    void shouldForkAtTheEndOfTheCandidatesWal() {
        // Given
        Revoked later =
                CandidateChoiceFixture.revoked(
                        "pg2", CandidateChoiceFixture.position(3, 5, 900), "7000", 170011, false);

        // When
        CandidateChoice.Outcome outcome =
                CandidateChoice.choose(
                        Fixtures.spec(3),
                        new Epoch(4),
                        "pg1",
                        List.of(Fixtures.rule(3, "pg1", 1, "pg2")),
                        1,
                        List.of(later),
                        Mandate.AUTOMATIC,
                        Branches.Check.NONE,
                        Set.of());

        // Then
        assertThat(outcome)
                .isEqualTo(
                        new CandidateChoice.Outcome.Chosen(
                                new Journal.Candidate(
                                        "pg2",
                                        Fixtures.rule(4, "pg2", 1, "pg1", "pg3"),
                                        new Fork(5, new Lsn(900), new Lsn(890)))));
    }

    private static String told(CandidateChoice.Outcome outcome) {
        return switch (outcome) {
            case CandidateChoice.Outcome.Chosen(var candidate) ->
                    "%s, %d of %s"
                            .formatted(
                                    candidate.node(),
                                    candidate.rule().n(),
                                    String.join(" ", candidate.rule().voters()));
            case CandidateChoice.Outcome.Refused(Veto veto, var nodes) ->
                    new TreeMap<>(nodes)
                            .entrySet().stream()
                                    .map(node -> node.getKey() + " " + node.getValue())
                                    .collect(Collectors.joining("; ", veto.label() + ": ", ""))
                                    .replace("\"", "");
        };
    }

    private static ClusterSpec spec(List<String> words) {
        List<ClusterSpec.Node> nodes = new ArrayList<>();
        for (String name : List.of("pg1", "pg2", "pg3", "pg4")) {
            String[] own =
                    words.stream()
                            .filter(word -> word.startsWith(name))
                            .findFirst()
                            .orElse(name + ":eu:100")
                            .split(":");
            nodes.add(
                    own[1].equals("never")
                            ? Fixtures.neverPromote(name)
                            : Fixtures.node(name, own[1], Integer.parseInt(own[2])));
        }
        ClusterSpec spec = Fixtures.spec(nodes);
        if (words.contains("same")) {
            return FailoverSpecs.with(spec, ClusterSpec.Mode.AUTOMATIC, ClusterSpec.Region.SAME);
        }
        return words.contains("degrade")
                ? Fixtures.asking(spec, 1, ClusterSpec.WhenShort.DEGRADE)
                : spec;
    }

    private static Mandate mandate(List<String> words) {
        if (words.isEmpty()) {
            return Mandate.AUTOMATIC;
        }
        String last = words.getLast();
        return switch (words.getFirst()) {
            case "to" -> new Mandate(true, last, Set.of());
            case "without" -> new Mandate(true, null, Set.of(last));
            default -> Mandate.PLANNED;
        };
    }

    private static List<QuorumRule> rules(String text) {
        List<QuorumRule> rules = new ArrayList<>();
        for (String rule : text.split("; ")) {
            List<String> words = words(rule);
            rules.add(
                    new QuorumRule(
                            new Epoch(3 + rules.size()),
                            "pg1",
                            new TreeSet<>(words.subList(2, words.size())),
                            Integer.parseInt(words.getFirst())));
        }
        return rules;
    }

    private static Revoked log(String word) {
        String[] parts = word.split("[@:]");
        String odd = parts.length > 2 ? parts[2] : "";
        TimelineHistory history =
                odd.equals("unsealed")
                        ? new TimelineHistory(
                                2, List.of(new TimelineHistory.Switch(1, Lsn.parse("0/15"))))
                        : new TimelineHistory(1, List.of());
        Marker marker = new Marker(new Epoch(odd.equals("epoch-2") ? 2 : 3), "pg1", new Lsn(1));
        return CandidateChoiceFixture.revoked(
                parts[0],
                new WalPosition(marker, history, Lsn.parse("0/" + parts[1])),
                odd.equals("alien") ? "6666" : "7000",
                switch (odd) {
                    case "v18" -> 180000;
                    case "v17.99" -> 170099;
                    default -> 170011;
                },
                odd.equals("delayed"));
    }

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : Arrays.asList(text.split(" "));
    }
}
