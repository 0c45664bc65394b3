package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the verdict on pg1 for the observations of four nodes from the vantages a, b and c. The
 * table uses this notation:
 *
 * <ul>
 *   <li>pg1: the vantages, their probe outcome, how often and for how many milliseconds it has
 *       occurred, and the outcome of their heartbeats. {@code missed} gives the total time of all
 *       failed probes, while the latest outcome has only just begun
 *   <li>the others: the state that each node reports. {@code ~} gives the time for which the node
 *       has received nothing
 *   <li>rules: the current quorum rule, and optionally a pending one; {@code ANY 1 (pg2, pg3)} if
 *       empty
 *   <li>{@code @}: the age of the node's observations in milliseconds
 * </ul>
 */
class JudgeTest {

    private static final ClusterSpec FOUR = Fixtures.spec(4);

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    # why                           | pg1                                           | the others                                      | rules                  | verdict
                    # answers
                    it answers                      | abc=answered                                  | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    it rejects who asks             | abc=rejected                                  |                                                 |                        | healthy: answers [a, b, c]
                    one vantage alone looks         | c=answered                                    |                                                 |                        | healthy: answers [c]
                    nobody looks                    |                                               |                                                 |                        | inconclusive: no fresh evidence about pg1
                    # refused
                    refused once anywhere           | ab=answered c=refused*1/0                     | pg2=streams pg3=streams                         |                        | suspected: refused at [c]
                    refused at a minority for long  | ab=answered c=refused*50/60000                | pg2=cut pg3=cut                                 |                        | suspected: refused at [c]
                    refused again too soon          | abc=refused*2/99                              | pg2=cut pg3=cut                                 |                        | suspected: refused at [a, b, c]
                    refused once, long ago          | abc=refused*1/2999                            | pg2=cut pg3=cut                                 |                        | suspected: refused at [a, b, c]
                    refused twice                   | ab=refused*2/100                              | pg2=cut pg3=cut                                 |                        | dead: refused twice by [a, b], voters cut off: [pg2, pg3]
                    ... and one vantage is answered | ab=refused*2/100 c=answered                   | pg2=cut pg3=cut                                 |                        | dead: refused twice by [a, b], voters cut off: [pg2, pg3]
                    ... at vantages not in the file | axyz=refused*9/900                            | pg2=cut pg3=cut                                 |                        | suspected: refused at [a]
                    ... just fresh enough           | abc=refused*2/100@1000                        | pg2=cut pg3=cut                                 |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    ... too long ago                | abc=refused*2/100@1001                        | pg2=cut pg3=cut                                 |                        | inconclusive: no fresh evidence about pg1
                    # the voters, the primary being refused
                    both hear it                    | abc=refused*2/100                             | pg2=streams pg3=streams                         |                        | unreachable-from: missed by [a, b, c], heard by [pg2, pg3]
                    one hears it                    | abc=refused*2/100                             | pg2=cut pg3=streams                             |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    one is only unreachable         | abc=refused*2/100                             | pg2=cut                                         |                        | inconclusive: too few voters are cut off; proven
                    nobody can be asked             | ab=refused*2/100                              |                                                 |                        | inconclusive: too few voters are cut off; proven
                    one said so just in time        | abc=refused*2/100                             | pg2=cut pg3=cut@1000                            |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    one said so too long ago        | abc=refused*2/100                             | pg2=cut pg3=cut@1001                            |                        | inconclusive: too few voters are cut off; proven
                    the newest word counts          | abc=refused*2/100                             | pg2=cut pg3=cut@101 pg3=b:streaming/1           |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    a message just in time          | abc=refused*2/100                             | pg2=cut pg3=b:streaming/2000                    |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    the last message is old         | abc=refused*2/100                             | pg2=cut pg3=b:streaming/2001                    |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    no message yet                  | abc=refused*2/100                             | pg2=cut pg3=b:streaming                         |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    its receiver starts             | abc=refused*2/100                             | pg2=cut pg3=b:starting/0                        |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    its receiver waits              | abc=refused*2/100                             | pg2=cut pg3=b:waiting/0                         |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    it left recovery                | abc=refused*2/100                             | pg2=cut pg3=fenced                              |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    it streams from a standby       | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.2:5432:cascade          |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    ... from the declared address   | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.1:5432:other            |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    ... from another port there     | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.1:5433:other            |                        | inconclusive: too few voters are cut off; proven
                    ... through this epoch's slot   | abc=refused*2/100                             | pg2=cut pg3=from:db1.example:5432:pgbaton_3_pg3 |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    ... through an earlier one's    | abc=refused*2/100                             | pg2=cut pg3=from:db1.example:5432:pgbaton_2_pg3 |                        | inconclusive: too few voters are cut off; proven
                    ... from who knows where        | abc=refused*2/100                             | pg2=cut pg3=from::0:other                       |                        | inconclusive: too few voters are cut off; proven
                    one of three may hear it        | abc=refused*2/100                             | pg2=cut pg3=cut pg4=streams                     | 2 of pg2 pg3 pg4       | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    two of three may not            | abc=refused*2/100                             | pg2=cut pg3=streams pg4=streams                 | 2 of pg2 pg3 pg4       | unreachable-from: missed by [a, b, c], heard by [pg3, pg4]
                    the rule shrinks                | abc=refused*2/100                             | pg2=cut                                         | 1 of pg2 pg3; 1 of pg2 | inconclusive: too few voters are cut off; proven
                    the rule grows                  | abc=refused*2/100                             | pg2=cut pg3=streams                             | 1 of pg2; 1 of pg2 pg3 | unreachable-from: missed by [a, b, c], heard by [pg3]
                    # receivers that may not be read
                    none can be read                | abc=refused*2/100                             | pg2=hidden pg3=hidden                           |                        | inconclusive: too few voters are cut off; proven; unread: [pg2, pg3]
                    ... and it is silent            | abc=silent/60000                              | pg2=hidden pg3=hidden                           |                        | inconclusive: silent, but too few voters are cut off; unread: [pg2, pg3]
                    one is cut off, one unread      | abc=refused*2/100                             | pg2=cut pg3=hidden                              |                        | inconclusive: too few voters are cut off; proven; unread: [pg3]
                    one of three hears it           | abc=refused*2/100                             | pg2=streams pg3=hidden pg4=hidden               | 2 of pg2 pg3 pg4       | unreachable-from: missed by [a, b, c], heard by [pg2]; unread: [pg3, pg4]
                    it answers all the same         | abc=answered                                  | pg2=hidden                                      |                        | healthy: answers [a, b, c]
                    the other cannot be asked       | abc=refused*2/100                             | pg2=hidden                                      |                        | inconclusive: too few voters are cut off; proven
                    the other hears it              | abc=refused*2/100                             | pg2=hidden pg3=streams                          |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    a minority is refused           | a=refused*2/100                               | pg2=hidden pg3=hidden                           |                        | suspected: refused at [a]
                    # silent
                    not for long enough             | abc=silent/2999                               | pg2=cut pg3=cut                                 |                        | inconclusive: not proven for long enough, or by too few vantages
                    for long enough                 | bc=silent/3000                                | pg2=cut pg3=cut                                 |                        | silent: silent for [b, c], voters cut off: [pg2, pg3]
                    one silent, one refused         | a=silent/3000 b=refused*2/100                 | pg2=cut pg3=cut                                 |                        | silent: silent for [a, b], voters cut off: [pg2, pg3]
                    one voter hears it              | abc=silent/60000                              | pg2=cut pg3=streams                             |                        | unreachable-from: missed by [a, b, c], heard by [pg3]
                    one vantage is answered         | a=answered bc=silent/60000                    |                                                 |                        | unreachable-from: missed by [b, c], heard by []
                    one vantage misses it           | ab=answered c=silent/60000                    | pg2=streams pg3=streams                         |                        | unreachable-from: missed by [c], heard by [pg2, pg3]
                    nobody can be asked             | abc=silent/60000                              |                                                 |                        | inconclusive: silent, but too few voters are cut off
                    ... and a minority is refused   | ab=silent/60000 c=refused*2/100               |                                                 |                        | inconclusive: silent, but too few voters are cut off
                    missed in turns, not for long   | abc=missed:REFUSED/2999                       | pg2=cut pg3=cut                                 |                        | suspected: refused at [a, b, c]
                    missed in turns                 | abc=missed:REFUSED/3000                       | pg2=cut pg3=cut                                 |                        | silent: silent for [a, b, c], voters cut off: [pg2, pg3]
                    ... silent now, not for long    | abc=missed:SILENT/2999                        | pg2=cut pg3=cut                                 |                        | inconclusive: not proven for long enough, or by too few vantages
                    ... silent now                  | abc=missed:SILENT/3000                        | pg2=cut pg3=cut                                 |                        | silent: silent for [a, b, c], voters cut off: [pg2, pg3]
                    ... starting now                | abc=missed:RESTARTING/3000                    | pg2=cut pg3=cut                                 |                        | restarting: starting, stopping or recovering (57P03)
                    ... answered now                | abc=missed:ANSWERED/3000                      | pg2=cut pg3=cut                                 |                        | healthy: answers [a, b, c]
                    ... rejected now                | abc=missed:REJECTED/3000                      | pg2=cut pg3=cut                                 |                        | healthy: answers [a, b, c]
                    # restarting
                    it starts up                    | ab=restarting/0                               | pg2=cut pg3=cut                                 |                        | restarting: starting, stopping or recovering (57P03)
                    ... for as long as it may       | ab=restarting/4999                            | pg2=cut pg3=cut                                 |                        | restarting: starting, stopping or recovering (57P03)
                    ... for too long                | ab=restarting/5000                            | pg2=cut pg3=cut                                 |                        | dead: refused twice by [a, b], voters cut off: [pg2, pg3]
                    ... and its voters hear it      | abc=restarting/5000                           | pg2=streams pg3=streams                         |                        | unreachable-from: missed by [a, b, c], heard by [pg2, pg3]
                    ... at one vantage              | a=restarting/100 bc=answered                  |                                                 |                        | healthy: answers [b, c]
                    # nothing comes from it, and it is missed: hung, or at rest and cut off from the vantages
                    long enough on both sides       | ab=silent/3000                                | pg2=streams~3000 pg3=streams~3000               |                        | unreachable-from: missed by [a, b], heard by [pg2, pg3]; redial
                    missed too briefly              | ab=silent/2999                                | pg2=streams~3000 pg3=streams~3000               |                        | unreachable-from: missed by [a, b], heard by [pg2, pg3]
                    dry too briefly                 | ab=silent/3000                                | pg2=streams~2999 pg3=streams~2999               |                        | unreachable-from: missed by [a, b], heard by [pg2, pg3]
                    one voter gets something        | abc=silent/9000                               | pg2=streams~100 pg3=streams~9000                |                        | unreachable-from: missed by [a, b, c], heard by [pg2, pg3]
                    by one vantage's word           | a=silent/60000 bc=answered                    | pg2=streams~60000 pg3=streams~60000             |                        | unreachable-from: missed by [a], heard by [pg2, pg3]
                    heartbeats hang as well         | abc=silent/9000,hangs/9000                    | pg2=streams~9000 pg3=streams~9000               |                        | unreachable-from: missed by [a, b, c], heard by [pg2, pg3]; redial
                    # commits hang
                    nothing comes through           | abc=answered,hangs/3400                       | pg2=streams~3100 pg3=streams~3100               |                        | stuck: answers, but no commit has gone through for 3100 ms, voters heard: [pg2, pg3]; redial
                    ... and voters are cut off      | ab=answered,hangs/4000 c=answered             | pg2=cut~4000 pg3=cut~5000                       |                        | stuck: answers, but no commit has gone through for 4000 ms, voters heard: []; redial
                    heartbeats hang too briefly     | abc=answered,hangs/2999                       | pg2=streams~3500 pg3=streams~3500               |                        | healthy: answers [a, b, c]
                    voters are dry too briefly      | abc=answered,hangs/3500                       | pg2=streams~2999 pg3=streams~2999               |                        | healthy: answers [a, b, c]
                    one voter gets something        | abc=answered,hangs/9000                       | pg2=streams~9000 pg3=streams~0                  |                        | healthy: answers [a, b, c]
                    ... by one vantage's word       | abc=answered,hangs/9000                       | pg2=streams~9000 pg3=streams~9000 pg3=c~200     |                        | healthy: answers [a, b, c]
                    one voter is unreachable        | abc=answered,hangs/9000                       | pg2=streams~9000                                |                        | healthy: answers [a, b, c]
                    nobody tells what comes in      | abc=answered,hangs/9000                       | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    heartbeats hang at one vantage  | a=answered,hangs/9000 bc=answered,FAILED/9000 | pg2=streams~9000 pg3=streams~9000               |                        | healthy: answers [a, b, c]
                    heartbeats of an earlier epoch  | abc=answered,hangs/9000/2                     | pg2=streams~9000 pg3=streams~9000               |                        | healthy: answers [a, b, c]
                    a voter's word is old           | abc=answered,hangs/9000                       | pg2=streams~9000@1001 pg3=streams~9000          |                        | healthy: answers [a, b, c]
                    the vantages' word is old       | abc=answered,hangs/9000@1001                  | pg2=streams~9000 pg3=streams~9000               |                        | inconclusive: no fresh evidence about pg1
                    one of three is not enough      | abc=answered,hangs/9000                       | pg2=streams~4000 pg3=streams~6000 pg4=streams   | 2 of pg2 pg3 pg4       | stuck: answers, but no commit has gone through for 4000 ms, voters heard: [pg2, pg3, pg4]; redial
                    refused is dead first           | abc=refused*2/100,hangs/9000                  | pg2=cut~9000 pg3=cut~9000                       |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    # commits fail
                    no room at two vantages         | ab=answered,DISK_FULL/0 c=answered            | pg2=streams pg3=streams                         |                        | disk-full: its server has no room to write to (53100), told to [a, b]
                    ... at one                      | a=answered,DISK_FULL/9000 bc=answered         | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    ... before it was refused       | abc=refused*1/0,DISK_FULL/900                 | pg2=streams pg3=streams                         |                        | suspected: refused at [a, b, c]
                    no writes at two vantages       | a=answered bc=answered,READ_ONLY/0            | pg2=streams pg3=streams                         |                        | read-only: its server takes no writes (25006), told to [b, c]
                    ... at one                      | a=answered,READ_ONLY/9000 bc=answered         | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    another reason                  | abc=answered,FAILED/9000                      | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    they go through                 | abc=answered,COMMITTED/9000                   | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    # nobody new gets in; a slash and for how many milliseconds
                    two vantages do not             | ab=answered,login:SILENT/4000 c=answered      | pg2=streams pg3=streams                         |                        | no-logins: it serves whoever is connected, and lets nobody new in: told so
                    ... once                        | ab=answered,login:SILENT/0 c=answered         | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    one vantage does not            | a=answered,login:SILENT/90000 bc=answered     | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    the server shuts down           | abc=answered,login:RESTARTING/29999           | pg2=streams pg3=streams                         |                        | no-logins: it serves whoever is connected, and lets nobody new in: told so
                    ... for long                    | abc=answered,login:RESTARTING/30000           | pg2=streams pg3=streams                         |                        | no-logins: it serves whoever is connected, and lets nobody new in: told so; redial
                    it is full, for long            | abc=answered,login:REJECTED/90000             | pg2=streams pg3=streams                         |                        | no-logins: it serves whoever is connected, and lets nobody new in: told so
                    they get in                     | abc=answered,login:ANSWERED/90000             | pg2=streams pg3=streams                         |                        | healthy: answers [a, b, c]
                    that was a while ago            | abc=answered,login:SILENT/90000@1001          | pg2=streams pg3=streams                         |                        | inconclusive: no fresh evidence about pg1
                    nobody at all gets in           | abc=refused*2/100,login:REFUSED/90000         | pg2=cut pg3=cut                                 |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    # others take writes; the primary is on timeline 2
                    an old primary                  | abc=answered                                  | pg2=streams pg3=writes/1                        |                        | zombie: an old primary takes writes on a timeline of the past: [pg3]
                    ... is fenced                   | abc=answered                                  | pg2=streams pg3=fenced                          |                        | healthy: answers [a, b, c]
                    ... did so a while ago          | abc=answered                                  | pg2=writes/1@1001                               |                        | healthy: answers [a, b, c]
                    a later promotion               | abc=answered                                  | pg2=streams pg3=writes/3                        |                        | split-brain: these take writes at once: [pg1, pg3]
                    V11: the same timeline          | abc=answered                                  | pg2=streams pg3=writes/2                        |                        | split-brain: these take writes at once: [pg1, pg3]
                    both                            | abc=answered                                  | pg2=writes/3 pg3=writes/1                       |                        | split-brain: these take writes at once: [pg1, pg2, pg3]
                    two, and not the primary        | abc=silent/100                                | pg2=writes/1 pg3=writes/1                       |                        | split-brain: these take writes at once: [pg2, pg3]
                    one, and the primary is dead    | abc=refused*2/100                             | pg2=cut pg3=writes/1                            |                        | dead: refused twice by [a, b, c], voters cut off: [pg2, pg3]
                    """)
    void shouldJudgeByWhatIsSeen(
            String why,
            @Nullable String primary,
            @Nullable String others,
            @Nullable String rules,
            String verdict) {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder();
        words(primary).forEach(word -> ofPrimary(seen, word));
        words(others).forEach(word -> ofNode(seen, word));

        // When
        Judgement judgement = Judge.judge(FOUR, topology(rules), seen.evidence());

        // Then
        assertThat(told(judgement)).isEqualTo(verdict);
    }

    @Test
    void shouldListWhatEachOneSaid() {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder();
        List.of("a=answered,hangs/3400", "b=missed:REFUSED/1700", "c=refused*2/100")
                .forEach(word -> ofPrimary(seen, word));
        List.of("pg2=streams", "pg3=hidden", "pg4=from:10.0.0.2:5432:cascade")
                .forEach(word -> ofNode(seen, word));

        // When
        Judgement judgement = Judge.judge(FOUR, topology("1 of pg2 pg3 pg4 pg5"), seen.evidence());

        // Then
        assertThat(judgement.evidence())
                .containsExactly(
                        "a: answered, 9 in 9000 ms",
                        "b: refused, 1 in 0 ms, missed for 1700 ms",
                        "c: refused, 2 in 100 ms",
                        "a: heartbeats unanswered for 3400 ms",
                        "pg2: streams",
                        "pg3: has a receiver that the monitor may not read",
                        "pg4: streams from pg2, not from pg1",
                        "pg5: unreachable");
        assertThat(judgement.refusing()).containsOnlyKeys("b", "c");
        assertThat(Judge.judge(FOUR, topology(null), new Evidence(Map.of())).evidence())
                .contains("a: no fresh observation", "pg2: unreachable");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
    void shouldNeedAMajorityOfThoseNamed(int vantages, int majority) {
        // Given
        List<String> named = IntStream.range(0, vantages).mapToObj(i -> "v" + i).toList();
        ClusterSpec spec = Fixtures.spec(FOUR.nodes(), named);

        // When, Then
        for (int refused = 0; refused <= vantages; refused++) {
            EvidenceBuilder seen =
                    new EvidenceBuilder()
                            .refused(
                                    "pg1", 2, 100, named.subList(0, refused).toArray(String[]::new))
                            .cutOff("pg2", "pg3");
            assertThat(Judge.judge(spec, topology(null), seen.evidence()).verdict().convicts())
                    .isEqualTo(refused >= majority);
        }
    }

    private static String told(Judgement judgement) {
        String told = judgement.verdict().label() + ": " + judgement.reason();
        if (judgement.redial()) {
            told += "; redial";
        }
        if (judgement.proven()) {
            told += "; proven";
        }
        return judgement.unread().isEmpty()
                ? told
                : told + "; unread: " + new TreeSet<>(judgement.unread());
    }

    /** Returns a topology with these rules, in which the primary is on timeline 2. */
    private static Topology topology(@Nullable String rules) {
        List<DurabilityRule> all =
                Arrays.stream((rules == null ? "1 of pg2 pg3" : rules).split("; "))
                        .map(JudgeTest::rule)
                        .toList();
        Topology sealed =
                new Topology(
                        all.getFirst().epoch(), "pg1", all.getFirst(), null, 2, Fixtures.NOW, "");
        return all.size() > 1 ? sealed.withPending(all.getLast()) : sealed;
    }

    private static DurabilityRule rule(String text) {
        String[] words = text.split(" ");
        return Fixtures.rule(
                3, "pg1", Integer.parseInt(words[0]), Arrays.copyOfRange(words, 2, words.length));
    }

    private static void ofPrimary(EvidenceBuilder seen, String word) {
        String[] aged = word.split("@");
        String[] parts = aged[0].split("[=,]");
        String[] vantages = parts[0].split("");
        String[] probe = parts[1].split("[*:/]");
        long millis = probe.length > 1 ? Long.parseLong(probe[probe.length - 1]) : 9000;
        switch (probe[0]) {
            case "answered" -> seen.answered("pg1", vantages);
            case "refused" -> seen.refused("pg1", Integer.parseInt(probe[1]), millis, vantages);
            case "missed" -> seen.missed("pg1", ProbeOutcome.valueOf(probe[1]), millis, vantages);
            default ->
                    seen.outcome(
                            "pg1",
                            ProbeOutcome.valueOf(probe[0].toUpperCase(Locale.ROOT)),
                            9,
                            millis,
                            vantages);
        }
        if (parts.length > 2 && parts[2].startsWith("login:")) {
            String[] login = parts[2].split("[:/]");
            ProbeOutcome outcome = ProbeOutcome.valueOf(login[1]);
            long lasted = Long.parseLong(login[2]);
            seen.logins("pg1", new NodeObserved.Logins(outcome, lasted, "told so"), vantages);
        } else if (parts.length > 2) {
            String[] beat = parts[2].split("/");
            HeartbeatOutcome outcome =
                    beat[0].equals("hangs")
                            ? HeartbeatOutcome.UNANSWERED
                            : HeartbeatOutcome.valueOf(beat[0]);
            long epoch = beat.length > 2 ? Long.parseLong(beat[2]) : 3;
            for (String vantage : vantages) {
                seen.heartbeat(
                        "pg1",
                        vantage,
                        new NodeObserved.Heartbeat(epoch, outcome, Long.parseLong(beat[1])));
            }
        }
        if (aged.length > 1) {
            seen.aged("pg1", Duration.ofMillis(Long.parseLong(aged[1])));
        }
    }

    private static void ofNode(EvidenceBuilder seen, String word) {
        String[] aged = word.split("@");
        String[] dry = aged[0].split("~");
        String[] parts = dry[0].split("=");
        String node = parts[0];
        String[] says = parts[1].split("[:/]");
        switch (says[0]) {
            case "a", "b", "c" -> {
                if (says.length == 1) {
                    seen.dry(node, says[0], Long.valueOf(dry[1]));
                    return;
                }
                Long age = says.length > 2 ? Long.valueOf(says[2]) : null;
                seen.state(node, EvidenceBuilder.standby(says[1], age), says[0]);
            }
            case "streams" -> seen.streaming(node);
            case "cut" -> seen.cutOff(node);
            case "hidden" -> seen.state(node, EvidenceBuilder.standby(NodeState.HIDDEN, null), "a");
            case "fenced" -> seen.state(node, EvidenceBuilder.fenced(), "a");
            case "writes" -> seen.state(node, writes(Integer.parseInt(says[1])), "a");
            default ->
                    seen.state(
                            node,
                            EvidenceBuilder.streamsFrom(
                                    says[1].isEmpty() ? null : says[1],
                                    Integer.parseInt(says[2]),
                                    says[3]),
                            "a");
        }
        if (dry.length > 1) {
            seen.dry(node, Long.parseLong(dry[1]));
        }
        if (aged.length > 1) {
            seen.aged(node, Duration.ofMillis(Long.parseLong(aged[1])));
        }
    }

    private static NodeState writes(int timeline) {
        return new NodeState(
                false, timeline, "0/1", null, null, false, false, "", null, "7000", 170011,
                List.of(), null, List.of(), Map.of(), null);
    }

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : Arrays.asList(text.split(" "));
    }
}
