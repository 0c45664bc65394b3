package io.pgbaton.operations.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a cluster in which pg2 has been the primary since epoch 2, and etcd has no record of that.
 */
class EtcdLossPlannerTest {

    private static final Marker FIRST = new Marker(Epoch.FIRST, "pg1", Lsn.parse("0/1000"));
    private static final Marker SECOND = new Marker(new Epoch(2), "pg2", Lsn.parse("0/2000"));

    private final Map<String, Facts> facts = new TreeMap<>();
    private final Map<String, Marker> markers = new TreeMap<>();
    private final Map<String, String> unreachable = new TreeMap<>();
    private Set<String> named = Set.of("pg1", "pg3");

    @BeforeEach
    void wholeCluster() {
        for (String node : List.of("pg1", "pg2", "pg3")) {
            facts.put(node, new Facts(node).promised(new Promise(new Epoch(2), 480)));
            markers.put(node, SECOND);
        }
        node("pg1").follows("10.0.0.2:5432");
        node("pg3").follows("10.0.0.2:5432");
    }

    @Test
    void shouldContinueAboveTheHighestEpochOfAnyNode() {
        // Given
        node("pg3").promised(new Promise(new Epoch(5), 1));

        // When
        AdoptionPlan plan = plan(Epoch.FIRST);

        // Then
        assertThat(SurveyOfThree.rule(plan).epoch()).isEqualTo(new Epoch(6));
        assertThat(SurveyOfThree.rule(plan).primary()).isEqualTo("pg2");
        assertThat(SurveyOfThree.rule(plan).voters()).containsExactly("pg1", "pg3");
    }

    @Test
    void shouldContinueAboveTheEpochInEtcd() {
        // When
        AdoptionPlan plan = plan(new Epoch(9));

        // Then
        assertThat(SurveyOfThree.rule(plan).epoch()).isEqualTo(new Epoch(10));
    }

    /** The recovery that revoked the standby was lost with etcd's data. */
    @Test
    void shouldAcceptAStandbyWithoutAnUpstream() {
        // Given
        node("pg3").follows(null);

        // When
        AdoptionPlan plan = plan(Epoch.NONE);

        // Then
        assertThat(SurveyOfThree.rule(plan).voters()).containsExactly("pg1", "pg3");
    }

    @Test
    void shouldExcludeAnOldPrimaryThatIsStillWritable() {
        // Given
        facts.put("pg1", new Facts("pg1").promised(new Promise(Epoch.FIRST, 7)));
        markers.put("pg1", FIRST);

        // When
        AdoptionPlan plan = plan(Epoch.FIRST);

        // Then
        assertThat(SurveyOfThree.rule(plan).primary()).isEqualTo("pg2");
        assertThat(SurveyOfThree.rule(plan).voters()).containsExactly("pg3");
    }

    @Test
    void shouldRefuseTwoPrimariesOfOneEpoch() {
        // Given
        facts.put("pg1", new Facts("pg1"));

        // When, Then
        assertThat(against(plan(Epoch.FIRST)))
                .containsEntry("pg1", "is one of several nodes that accept writes")
                .containsEntry("pg2", "is one of several nodes that accept writes");
    }

    /** The primary of epoch 2 may have acknowledged commits that the old primary lacks. */
    @Test
    void shouldRefuseAnOldPrimaryWhoseSuccessorIsUnreachable() {
        // Given
        facts.put("pg1", new Facts("pg1"));
        markers.put("pg1", FIRST);
        facts.remove("pg2");
        unreachable.put("pg2", "timed out");

        // When, Then
        assertThat(against(plan(Epoch.FIRST)))
                .containsEntry(
                        "pg2",
                        "timed out; bring the node back online, or remove it from the cluster file")
                .containsKey("pg1");
    }

    @Test
    void shouldRefuseAStandbyThatHasAnotherHistory() {
        // Given
        markers.put("pg3", new Marker(new Epoch(2), "pg3", Lsn.parse("0/2000")));

        // When, Then
        assertThat(against(plan(Epoch.FIRST))).hasSize(1);
    }

    @Test
    void shouldRefuseIfAnUndeclaredNodeMayHaveBeenPrimarySince() {
        // Given
        named = Set.of("pg3", "pg4");
        node("pg3").promised(new Promise(new Epoch(3), 490));

        // When, Then
        assertThat(against(plan(Epoch.FIRST)).get("pg2"))
                .contains("pg4 may have been primary since");
    }

    @Test
    void shouldContinueWithoutANodeThatCannotHaveBeenPrimarySince() {
        // Given
        named = Set.of("pg3", "pg4");

        // When, Then
        assertThat(plan(Epoch.FIRST)).isInstanceOf(AdoptionPlan.Feasible.class);
    }

    @Test
    void shouldRefuseAFencedPrimary() {
        // Given
        node("pg2").asReadOnly();

        // When, Then
        assertThat(against(plan(Epoch.FIRST)))
                .containsEntry("pg2", "default_transaction_read_only is on");
    }

    private Facts node(String name) {
        return Objects.requireNonNull(facts.get(name));
    }

    private AdoptionPlan plan(Epoch known) {
        Map<String, NodeRecords> records = new TreeMap<>();
        facts.forEach((node, f) ->
                records.put(
                        node,
                        new NodeRecords(f.build(), markers.getOrDefault(node, SECOND), named)));
        return EtcdLossPlanner.plan(new SurveyOfThree().spec(1), records, unreachable, known);
    }

    private static Map<String, String> against(AdoptionPlan plan) {
        if (plan instanceof AdoptionPlan.Refused refused) {
            return refused.nodes();
        }
        throw new AssertionError("not refused: " + plan);
    }
}
