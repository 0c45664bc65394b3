package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.coordinator.domain.evidence.Evidence;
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
                    it answers                      | abc=answered                                  | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    it rejects who asks             | abc=rejected                                  |                                                 |                        | healthy: responds to vantages [a, b, c]
                    one vantage alone looks         | c=answered                                    |                                                 |                        | healthy: responds to vantages [c]
                    nobody looks                    |                                               |                                                 |                        | inconclusive: no recent observations of pg1
                    # refused
                    refused once anywhere           | ab=answered c=refused*1/0                     | pg2=streams pg3=streams                         |                        | suspected: connection refused at vantages [c]
                    refused at a minority for long  | ab=answered c=refused*50/60000                | pg2=cut pg3=cut                                 |                        | suspected: connection refused at vantages [c]
                    refused again too soon          | abc=refused*2/99                              | pg2=cut pg3=cut                                 |                        | suspected: connection refused at vantages [a, b, c]
                    refused once, long ago          | abc=refused*1/2999                            | pg2=cut pg3=cut                                 |                        | suspected: connection refused at vantages [a, b, c]
                    refused twice                   | ab=refused*2/100                              | pg2=cut pg3=cut                                 |                        | dead: connection refused twice at vantages [a, b], voters disconnected: [pg2, pg3]
                    ... and one vantage is answered | ab=refused*2/100 c=answered                   | pg2=cut pg3=cut                                 |                        | dead: connection refused twice at vantages [a, b], voters disconnected: [pg2, pg3]
                    ... at vantages not in the file | axyz=refused*9/900                            | pg2=cut pg3=cut                                 |                        | suspected: connection refused at vantages [a]
                    ... just fresh enough           | abc=refused*2/100@1000                        | pg2=cut pg3=cut                                 |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    ... too long ago                | abc=refused*2/100@1001                        | pg2=cut pg3=cut                                 |                        | inconclusive: no recent observations of pg1
                    # the voters, the primary being refused
                    both hear it                    | abc=refused*2/100                             | pg2=streams pg3=streams                         |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg2, pg3]
                    one hears it                    | abc=refused*2/100                             | pg2=cut pg3=streams                             |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    one is only unreachable         | abc=refused*2/100                             | pg2=cut                                         |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    nobody can be asked             | ab=refused*2/100                              |                                                 |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    one said so just in time        | abc=refused*2/100                             | pg2=cut pg3=cut@1000                            |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    one said so too long ago        | abc=refused*2/100                             | pg2=cut pg3=cut@1001                            |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    the newest word counts          | abc=refused*2/100                             | pg2=cut pg3=cut@101 pg3=b:streaming/1           |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    a message just in time          | abc=refused*2/100                             | pg2=cut pg3=b:streaming/2000                    |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    the last message is old         | abc=refused*2/100                             | pg2=cut pg3=b:streaming/2001                    |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    no message yet                  | abc=refused*2/100                             | pg2=cut pg3=b:streaming                         |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    its receiver starts             | abc=refused*2/100                             | pg2=cut pg3=b:starting/0                        |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    its receiver waits              | abc=refused*2/100                             | pg2=cut pg3=b:waiting/0                         |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    it left recovery                | abc=refused*2/100                             | pg2=cut pg3=fenced                              |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    it streams from a standby       | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.2:5432:cascade          |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    ... from the declared address   | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.1:5432:other            |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    ... from another port there     | abc=refused*2/100                             | pg2=cut pg3=from:10.0.0.1:5433:other            |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    ... through this epoch's slot   | abc=refused*2/100                             | pg2=cut pg3=from:db1.example:5432:pgbaton_3_pg3 |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    ... through an earlier one's    | abc=refused*2/100                             | pg2=cut pg3=from:db1.example:5432:pgbaton_2_pg3 |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    ... from who knows where        | abc=refused*2/100                             | pg2=cut pg3=from::0:other                       |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    one of three may hear it        | abc=refused*2/100                             | pg2=cut pg3=cut pg4=streams                     | 2 of pg2 pg3 pg4       | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    two of three may not            | abc=refused*2/100                             | pg2=cut pg3=streams pg4=streams                 | 2 of pg2 pg3 pg4       | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3, pg4]
                    the rule shrinks                | abc=refused*2/100                             | pg2=cut                                         | 1 of pg2 pg3; 1 of pg2 | inconclusive: too few voters are confirmed as disconnected; proven
                    the rule grows                  | abc=refused*2/100                             | pg2=cut pg3=streams                             | 1 of pg2; 1 of pg2 pg3 | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    # receivers that may not be read
                    none can be read                | abc=refused*2/100                             | pg2=hidden pg3=hidden                           |                        | inconclusive: too few voters are confirmed as disconnected; proven; unread: [pg2, pg3]
                    ... and it is silent            | abc=silent/60000                              | pg2=hidden pg3=hidden                           |                        | inconclusive: no response, but too few voters are confirmed as disconnected; unread: [pg2, pg3]
                    one is cut off, one unread      | abc=refused*2/100                             | pg2=cut pg3=hidden                              |                        | inconclusive: too few voters are confirmed as disconnected; proven; unread: [pg3]
                    one of three hears it           | abc=refused*2/100                             | pg2=streams pg3=hidden pg4=hidden               | 2 of pg2 pg3 pg4       | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg2]; unread: [pg3, pg4]
                    it answers all the same         | abc=answered                                  | pg2=hidden                                      |                        | healthy: responds to vantages [a, b, c]
                    the other cannot be asked       | abc=refused*2/100                             | pg2=hidden                                      |                        | inconclusive: too few voters are confirmed as disconnected; proven
                    the other hears it              | abc=refused*2/100                             | pg2=hidden pg3=streams                          |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    a minority is refused           | a=refused*2/100                               | pg2=hidden pg3=hidden                           |                        | suspected: connection refused at vantages [a]
                    # silent
                    not for long enough             | abc=silent/2999                               | pg2=cut pg3=cut                                 |                        | inconclusive: probes have failed too briefly, or at too few vantages
                    for long enough                 | bc=silent/3000                                | pg2=cut pg3=cut                                 |                        | silent: no response at vantages [b, c], voters disconnected: [pg2, pg3]
                    one silent, one refused         | a=silent/3000 b=refused*2/100                 | pg2=cut pg3=cut                                 |                        | silent: no response at vantages [a, b], voters disconnected: [pg2, pg3]
                    one voter hears it              | abc=silent/60000                              | pg2=cut pg3=streams                             |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg3]
                    one vantage is answered         | a=answered bc=silent/60000                    |                                                 |                        | unreachable-from: not reachable from vantages [b, c], voters connected: []
                    one vantage misses it           | ab=answered c=silent/60000                    | pg2=streams pg3=streams                         |                        | unreachable-from: not reachable from vantages [c], voters connected: [pg2, pg3]
                    nobody can be asked             | abc=silent/60000                              |                                                 |                        | inconclusive: no response, but too few voters are confirmed as disconnected
                    ... and a minority is refused   | ab=silent/60000 c=refused*2/100               |                                                 |                        | inconclusive: no response, but too few voters are confirmed as disconnected
                    missed in turns, not for long   | abc=missed:REFUSED/2999                       | pg2=cut pg3=cut                                 |                        | suspected: connection refused at vantages [a, b, c]
                    missed in turns                 | abc=missed:REFUSED/3000                       | pg2=cut pg3=cut                                 |                        | silent: no response at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    ... silent now, not for long    | abc=missed:SILENT/2999                        | pg2=cut pg3=cut                                 |                        | inconclusive: probes have failed too briefly, or at too few vantages
                    ... silent now                  | abc=missed:SILENT/3000                        | pg2=cut pg3=cut                                 |                        | silent: no response at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    ... starting now                | abc=missed:RESTARTING/3000                    | pg2=cut pg3=cut                                 |                        | restarting: starting up, shutting down or recovering (SQLSTATE 57P03)
                    ... answered now                | abc=missed:ANSWERED/3000                      | pg2=cut pg3=cut                                 |                        | healthy: responds to vantages [a, b, c]
                    ... rejected now                | abc=missed:REJECTED/3000                      | pg2=cut pg3=cut                                 |                        | healthy: responds to vantages [a, b, c]
                    # restarting
                    it starts up                    | ab=restarting/0                               | pg2=cut pg3=cut                                 |                        | restarting: starting up, shutting down or recovering (SQLSTATE 57P03)
                    ... for as long as it may       | ab=restarting/4999                            | pg2=cut pg3=cut                                 |                        | restarting: starting up, shutting down or recovering (SQLSTATE 57P03)
                    ... for too long                | ab=restarting/5000                            | pg2=cut pg3=cut                                 |                        | dead: connection refused twice at vantages [a, b], voters disconnected: [pg2, pg3]
                    ... and its voters hear it      | abc=restarting/5000                           | pg2=streams pg3=streams                         |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg2, pg3]
                    ... at one vantage              | a=restarting/100 bc=answered                  |                                                 |                        | healthy: responds to vantages [b, c]
                    # nothing comes from it, and it is missed: hung, or at rest and cut off from the vantages
                    long enough on both sides       | ab=silent/3000                                | pg2=streams~3000 pg3=streams~3000               |                        | unreachable-from: not reachable from vantages [a, b], voters connected: [pg2, pg3]; redial
                    missed too briefly              | ab=silent/2999                                | pg2=streams~3000 pg3=streams~3000               |                        | unreachable-from: not reachable from vantages [a, b], voters connected: [pg2, pg3]
                    dry too briefly                 | ab=silent/3000                                | pg2=streams~2999 pg3=streams~2999               |                        | unreachable-from: not reachable from vantages [a, b], voters connected: [pg2, pg3]
                    one voter gets something        | abc=silent/9000                               | pg2=streams~100 pg3=streams~9000                |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg2, pg3]
                    by one vantage's word           | a=silent/60000 bc=answered                    | pg2=streams~60000 pg3=streams~60000             |                        | unreachable-from: not reachable from vantages [a], voters connected: [pg2, pg3]
                    heartbeats hang as well         | abc=silent/9000,hangs/9000                    | pg2=streams~9000 pg3=streams~9000               |                        | unreachable-from: not reachable from vantages [a, b, c], voters connected: [pg2, pg3]; redial
                    # commits hang
                    nothing comes through           | abc=answered,hangs/3400                       | pg2=streams~3100 pg3=streams~3100               |                        | stuck: responds, but no commit has completed for 3100 ms, voters connected: [pg2, pg3]; redial
                    ... and voters are cut off      | ab=answered,hangs/4000 c=answered             | pg2=cut~4000 pg3=cut~5000                       |                        | stuck: responds, but no commit has completed for 4000 ms, voters connected: []; redial
                    heartbeats hang too briefly     | abc=answered,hangs/2999                       | pg2=streams~3500 pg3=streams~3500               |                        | healthy: responds to vantages [a, b, c]
                    voters are dry too briefly      | abc=answered,hangs/3500                       | pg2=streams~2999 pg3=streams~2999               |                        | healthy: responds to vantages [a, b, c]
                    one voter gets something        | abc=answered,hangs/9000                       | pg2=streams~9000 pg3=streams~0                  |                        | healthy: responds to vantages [a, b, c]
                    ... by one vantage's word       | abc=answered,hangs/9000                       | pg2=streams~9000 pg3=streams~9000 pg3=c~200     |                        | healthy: responds to vantages [a, b, c]
                    one voter is unreachable        | abc=answered,hangs/9000                       | pg2=streams~9000                                |                        | healthy: responds to vantages [a, b, c]
                    nobody tells what comes in      | abc=answered,hangs/9000                       | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    heartbeats hang at one vantage  | a=answered,hangs/9000 bc=answered,FAILED/9000 | pg2=streams~9000 pg3=streams~9000               |                        | healthy: responds to vantages [a, b, c]
                    heartbeats of an earlier epoch  | abc=answered,hangs/9000/2                     | pg2=streams~9000 pg3=streams~9000               |                        | healthy: responds to vantages [a, b, c]
                    a voter's word is old           | abc=answered,hangs/9000                       | pg2=streams~9000@1001 pg3=streams~9000          |                        | healthy: responds to vantages [a, b, c]
                    the vantages' word is old       | abc=answered,hangs/9000@1001                  | pg2=streams~9000 pg3=streams~9000               |                        | inconclusive: no recent observations of pg1
                    one of three is not enough      | abc=answered,hangs/9000                       | pg2=streams~4000 pg3=streams~6000 pg4=streams   | 2 of pg2 pg3 pg4       | stuck: responds, but no commit has completed for 4000 ms, voters connected: [pg2, pg3, pg4]; redial
                    refused is dead first           | abc=refused*2/100,hangs/9000                  | pg2=cut~9000 pg3=cut~9000                       |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    # commits fail
                    no room at two vantages         | ab=answered,DISK_FULL/0 c=answered            | pg2=streams pg3=streams                         |                        | disk-full: out of disk space (SQLSTATE 53100), reported by vantages [a, b]
                    ... at one                      | a=answered,DISK_FULL/9000 bc=answered         | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    ... before it was refused       | abc=refused*1/0,DISK_FULL/900                 | pg2=streams pg3=streams                         |                        | suspected: connection refused at vantages [a, b, c]
                    no writes at two vantages       | a=answered bc=answered,READ_ONLY/0            | pg2=streams pg3=streams                         |                        | read-only: writes are rejected (SQLSTATE 25006), reported by vantages [b, c]
                    ... at one                      | a=answered,READ_ONLY/9000 bc=answered         | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    another reason                  | abc=answered,FAILED/9000                      | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    they go through                 | abc=answered,COMMITTED/9000                   | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    # nobody new gets in; a slash and for how many milliseconds
                    two vantages do not             | ab=answered,login:SILENT/4000 c=answered      | pg2=streams pg3=streams                         |                        | no-logins: existing sessions work, but new connections fail: told so
                    ... once                        | ab=answered,login:SILENT/0 c=answered         | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    one vantage does not            | a=answered,login:SILENT/90000 bc=answered     | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    the server shuts down           | abc=answered,login:RESTARTING/29999           | pg2=streams pg3=streams                         |                        | no-logins: existing sessions work, but new connections fail: told so
                    ... for long                    | abc=answered,login:RESTARTING/30000           | pg2=streams pg3=streams                         |                        | no-logins: existing sessions work, but new connections fail: told so; redial
                    it is full, for long            | abc=answered,login:REJECTED/90000             | pg2=streams pg3=streams                         |                        | no-logins: existing sessions work, but new connections fail: told so
                    they get in                     | abc=answered,login:ANSWERED/90000             | pg2=streams pg3=streams                         |                        | healthy: responds to vantages [a, b, c]
                    that was a while ago            | abc=answered,login:SILENT/90000@1001          | pg2=streams pg3=streams                         |                        | inconclusive: no recent observations of pg1
                    nobody at all gets in           | abc=refused*2/100,login:REFUSED/90000         | pg2=cut pg3=cut                                 |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    # others take writes; the primary is on timeline 2
                    an old primary                  | abc=answered                                  | pg2=streams pg3=writes/1                        |                        | zombie: an old primary accepts writes on an earlier timeline: [pg3]
                    ... is fenced                   | abc=answered                                  | pg2=streams pg3=fenced                          |                        | healthy: responds to vantages [a, b, c]
                    ... did so a while ago          | abc=answered                                  | pg2=writes/1@1001                               |                        | healthy: responds to vantages [a, b, c]
                    a later promotion               | abc=answered                                  | pg2=streams pg3=writes/3                        |                        | split-brain: several nodes accept writes at the same time: [pg1, pg3]
                    V11: the same timeline          | abc=answered                                  | pg2=streams pg3=writes/2                        |                        | split-brain: several nodes accept writes at the same time: [pg1, pg3]
                    both                            | abc=answered                                  | pg2=writes/3 pg3=writes/1                       |                        | split-brain: several nodes accept writes at the same time: [pg1, pg2, pg3]
                    two, and not the primary        | abc=silent/100                                | pg2=writes/1 pg3=writes/1                       |                        | split-brain: several nodes accept writes at the same time: [pg2, pg3]
                    one, and the primary is dead    | abc=refused*2/100                             | pg2=cut pg3=writes/1                            |                        | dead: connection refused twice at vantages [a, b, c], voters disconnected: [pg2, pg3]
                    """)
    void shouldDeriveTheVerdictFromTheObservations(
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
    void shouldListWhatEachVantageAndStandbyReported() {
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
                        "a: answered, 9 probe(s) in 9000 ms",
                        "b: refused, 1 probe(s) in 0 ms, unreachable for 1700 ms",
                        "c: refused, 2 probe(s) in 100 ms",
                        "a: heartbeats unanswered for 3400 ms",
                        "pg2: streaming",
                        "pg3: the monitor role cannot read its walreceiver status",
                        "pg4: streams from pg2, not from pg1",
                        "pg5: unreachable");
        assertThat(judgement.refusing()).containsOnlyKeys("b", "c");
        assertThat(Judge.judge(FOUR, topology(null), new Evidence(Map.of())).evidence())
                .contains("a: no fresh observation", "pg2: unreachable");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
    void shouldNeedAMajorityOfTheNamedVantages(int vantages, int majority) {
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
            assertThat(
                            Judge.judge(spec, topology(null), seen.evidence())
                                    .verdict()
                                    .allowsFailover())
                    .isEqualTo(refused >= majority);
        }
    }

    private static String told(Judgement judgement) {
        String reported = judgement.verdict().label() + ": " + judgement.reason();
        if (judgement.redial()) {
            reported += "; redial";
        }
        if (judgement.deadButUnconfirmed()) {
            reported += "; proven";
        }
        return judgement.unreadableVoters().isEmpty()
                ? reported
                : reported + "; unread: " + new TreeSet<>(judgement.unreadableVoters());
    }

    /** Returns a topology with these rules, in which the primary is on timeline 2. */
    private static Topology topology(@Nullable String rules) {
        List<QuorumRule> all =
                Arrays.stream((rules == null ? "1 of pg2 pg3" : rules).split("; "))
                        .map(JudgeTest::rule)
                        .toList();
        Topology sealed =
                new Topology(
                        all.getFirst().epoch(), "pg1", all.getFirst(), null, 2, Fixtures.NOW, "");
        return all.size() > 1 ? sealed.withPending(all.getLast()) : sealed;
    }

    private static QuorumRule rule(String text) {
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
                List.of(), null, List.of(), Map.of(), null, null, null, null, null);
    }

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : Arrays.asList(text.split(" "));
    }
}
