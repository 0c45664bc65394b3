package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the decision for pg1 of site a, which is about to start. */
class SitePreparationTest {
    private static final Preparation START = new Preparation.StartUnchanged("as usual");
    private static final Topology HOME = topology(5, "pg1", "pg2", 2);
    private static final Topology FAR = topology(1000, "pg4", "pg5", 3);
    private static final SiteRecord WITNESSED = SiteRecord.NONE.witnessedBy(Map.of("pg2", "100.5"));

    private final Map<String, SitePreparation.NodeReport> words = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private ClusterSpec spec = ClusterFiles.atSite("a", "");

    @Test
    void shouldNotQueryTheOtherSiteWhileAWitnessRuns() {
        // Given
        says("pg2", "100.5", 5);

        // When, Then
        assertThat(primary(WITNESSED)).isEqualTo(START);
        assertThat(asked).containsExactly("pg2", "pg3");
    }

    @Test
    void I15_shouldWaitAfterAnOutageUntilTheOtherSiteAnswers() {
        // Given
        says("pg2", "900.5", 5);
        Preparation alone = primary(WITNESSED);
        says("pg4", "1", 5);
        Preparation answered = primary(WITNESSED);
        says("pg5", "1", 1000);

        // When
        Preparation replaced = primary(WITNESSED);

        // Then
        assertThat(alone).isInstanceOf(Preparation.Wait.class);
        assertThat(answered).isEqualTo(START);
        assertThat(replaced).isEqualTo(new Preparation.Wait("site b has become the active site"));
    }

    @Test
    void shouldStartAsPrimaryAfterAnOutageIfConfiguredUnlessKnownToBeReplaced() {
        // Given
        spec = ClusterFiles.atSite("a", ", afterOutage: serve");

        // When, Then
        assertThat(primary(WITNESSED)).isEqualTo(START);
        assertThat(primary(WITNESSED.replaced(new Epoch(1000))))
                .isInstanceOf(Preparation.Wait.class);
    }

    @Test
    void I13_shouldNotRewindWalWhoseTimelineTheOtherSiteMayOwnToo() {
        // Given
        SiteRecord left =
                SiteRecord.NONE.withBranchPoint(
                        List.of("pg1"),
                        new SiteRecord.BranchPoint(
                                FAR.epoch(), new Fork(1, Lsn.parse("0/500"), null), true));

        // When, Then
        assertThat(follower(left, 1)).isEqualTo(follow(false));
        assertThat(follower(left, 2)).isEqualTo(follow(true));
        assertThat(
                        follower(
                                left.withBranchPoint(
                                        List.of("pg1"),
                                        new SiteRecord.BranchPoint(
                                                new Epoch(3000),
                                                new Fork(2, Lsn.ZERO, null),
                                                false)),
                                2))
                .isEqualTo(follow(true));
        assertThat(follower(SiteRecord.NONE, 2)).isEqualTo(follow(false));
        assertThat(follower(SiteRecord.NONE, 3)).isEqualTo(follow(true));
    }

    @Test
    void shouldRewindAStandbyThatIsAheadOnlyAfterACleanShutdown() {
        // Given
        SiteRecord ahead = SiteRecord.NONE.withAstray(Map.of("pg1", Rejoin.How.REWOUND));
        SiteRecord gone = SiteRecord.NONE.withAstray(Map.of("pg1", Rejoin.How.RECLONED));

        // When, Then
        assertThat(standby(ahead, true, false)).isEqualTo(follow(false));
        assertThat(standby(ahead, false, true)).isEqualTo(START);
        assertThat(standby(gone, true, false)).isEqualTo(START);
        assertThat(standby(gone, false, true)).isEqualTo(follow(true));
        assertThat(standby(SiteRecord.NONE, true, true)).isEqualTo(START);
    }

    private Preparation primary(SiteRecord record) {
        return of(HOME, record, START, false, false, new SitePreparation.Data(2, false));
    }

    private Preparation follower(SiteRecord record, int timeline) {
        return of(
                FAR,
                record,
                follow(false),
                false,
                false,
                new SitePreparation.Data(timeline, false));
    }

    private Preparation standby(SiteRecord record, boolean stopped, boolean mayReclone) {
        return of(FAR, record, START, true, mayReclone, new SitePreparation.Data(2, stopped));
    }

    private Preparation of(
            Topology topology,
            SiteRecord record,
            Preparation usual,
            boolean standby,
            boolean mayReclone,
            SitePreparation.Data data) {
        return new SitePreparation(
                        spec, new Preparation.EtcdState(topology, null, null, List.of()), record)
                .of(
                        usual,
                        new Preparation.Node(
                                "pg1", new Promise(new Epoch(5), 9), standby, mayReclone),
                        data,
                        nodes -> {
                            List<String> names =
                                    nodes.stream().map(ClusterSpec.Node::name).toList();
                            asked.addAll(names);
                            Map<String, SitePreparation.NodeReport> answers = new HashMap<>(words);
                            answers.keySet().retainAll(names);
                            return answers;
                        });
    }

    private void says(String node, String started, long promised) {
        words.put(
                node, new SitePreparation.NodeReport(started, new Promise(new Epoch(promised), 9)));
    }

    private static Preparation follow(boolean cloneOnly) {
        return new Preparation.BecomeStandby("pg4", FAR.epoch(), cloneOnly);
    }

    private static Topology topology(long number, String primary, String voter, int timeline) {
        Epoch epoch = new Epoch(number);
        return new Topology(
                epoch,
                primary,
                new QuorumRule(epoch, primary, new TreeSet<>(Set.of(voter)), 1),
                null,
                timeline,
                Instant.EPOCH,
                "a test");
    }
}
