package io.pgbaton.operations.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters that cannot be adopted, and the reason given for each node. */
class AdoptionRefusalTest {

    private static final String GENERAL = "the cluster cannot be adopted in its current state";
    private static final String WRITABLE = "exactly one node must accept writes";

    private final SurveyOfThree survey = new SurveyOfThree();

    @Test
    void shouldRefuseWhenNoStandbyMayBePromoted() {
        // Given
        survey.neverPromoted = Set.of("pg2", "pg3");

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isEqualTo(
                        new AdoptionPlan.Refused(
                                "the cluster has no promotable standby",
                                Map.of("pg1", "has no promotable standby")));
    }

    @Test
    void shouldRefuseTwoWritableNodes() {
        // Given
        survey.facts.put("pg2", new Facts("pg2"));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isEqualTo(
                        new AdoptionPlan.Refused(
                                WRITABLE,
                                Map.of(
                                        "pg1", "is one of several nodes that accept writes",
                                        "pg2", "is one of several nodes that accept writes")));
    }

    @Test
    void shouldRefuseAClusterWithoutAPrimary() {
        // Given
        survey.facts.put("pg1", new Facts("pg1").follows("10.0.0.9:5432"));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isEqualTo(
                        new AdoptionPlan.Refused(
                                WRITABLE,
                                Map.of(
                                        "pg1", "is a standby; no node accepts writes",
                                        "pg2", "is a standby; no node accepts writes",
                                        "pg3", "is a standby; no node accepts writes")));
    }

    @Test
    void shouldNameTheUnreachablePrimaryAndNotTheStandbys() {
        // Given
        survey.facts.remove("pg1");
        survey.unreachable.put("pg1", "connection refused");

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isEqualTo(new AdoptionPlan.Refused(WRITABLE, Map.of("pg1", "connection refused")));
    }

    @Test
    void shouldRefuseAnUnreachableStandby() {
        // Given
        survey.facts.remove("pg3");
        survey.unreachable.put("pg3", "timed out");

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan).isEqualTo(new AdoptionPlan.Refused(GENERAL, Map.of("pg3", "timed out")));
    }

    @Test
    void shouldRefuseANodeThatWasNotRead() {
        // Given
        survey.facts.remove("pg3");

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isEqualTo(new AdoptionPlan.Refused(GENERAL, Map.of("pg3", "was not queried")));
    }

    @Test
    void shouldRefuseAStandbyWithoutAnUpstream() {
        // Given
        survey.change("pg3", f -> f.follows(null));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(plan, "pg3", "streams from nowhere, not from the primary 10.0.0.1:5432");
    }

    /** The standby uses the primary's host name, while the cluster file has its IP address. */
    @Test
    void shouldAcceptAStandbyThatUsesAnotherAddressForThePrimary() {
        // Given
        survey.change("pg1", f -> f.followedFrom("10.0.0.3"));
        survey.change("pg3", f -> f.follows("db1.example:5432").at("10.0.0.3"));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan).isInstanceOf(AdoptionPlan.Feasible.class);
    }

    @Test
    void shouldRefuseACascade() {
        // Given
        survey.change("pg3", f -> f.follows("10.0.0.2:5432"));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(
                plan, "pg3", "streams from 10.0.0.2:5432, not from the primary 10.0.0.1:5432");
    }

    @Test
    void shouldRefuseAnotherDatabaseSystem() {
        // Given
        survey.change("pg2", f -> f.system("666"));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(plan, "pg2", "has a different system identifier than pg1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg1", "pg3"})
    void shouldRefuseAnOlderServer(String node) {
        // Given
        survey.change(node, f -> f.version(140023));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(plan, node, "runs PostgreSQL 14.23; 15 or later is required");
    }

    @Test
    void shouldNameThePrivilegesThatAreLacking() {
        // Given
        survey.change(
                "pg2",
                f -> f.lacking(List.of("alter role c replication", "grant pg_monitor to m")));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(
                plan,
                "pg2",
                "grants are missing (docs/install/roles.md); on the primary, in database postgres,"
                        + " run: alter role c replication; grant pg_monitor to m");
    }

    @Test
    void shouldRefuseWithoutTheSchema() {
        // Given
        survey.change("pg1", Facts::withoutSchema);

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(
                plan, "pg1", "schema pgbaton is missing; run grants.sql (docs/install/roles.md)");
    }

    @Test
    void shouldRefuseANodeWithAPromiseForALaterEpoch() {
        // Given
        survey.change("pg2", f -> f.promised(new Promise(new Epoch(2), 1)));

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isInstanceOfSatisfying(
                        AdoptionPlan.Refused.class,
                        refused ->
                                assertThat(refused.nodes().get("pg2"))
                                        .startsWith(
                                                "knows epoch 2 of this cluster, which etcd has lost"));
    }

    @Test
    void shouldRefuseAReadOnlyPrimary() {
        // Given
        survey.change("pg1", Facts::asReadOnly);

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertRefused(plan, "pg1", "default_transaction_read_only is on");
    }

    @Test
    void shouldReportAllReasonsForTheRefusal() {
        // Given
        survey.change("pg1", f -> f.version(160000));
        survey.change("pg2", f -> f.follows(null));
        survey.facts.remove("pg3");
        survey.unreachable.put("pg3", "timed out");

        // When
        AdoptionPlan plan = survey.plan(1);

        // Then
        assertThat(plan)
                .isInstanceOfSatisfying(
                        AdoptionPlan.Refused.class,
                        refused ->
                                assertThat(refused.nodes()).containsOnlyKeys("pg1", "pg2", "pg3"));
    }

    private static void assertRefused(AdoptionPlan plan, String node, String why) {
        assertThat(plan).isEqualTo(new AdoptionPlan.Refused(GENERAL, Map.of(node, why)));
    }
}
