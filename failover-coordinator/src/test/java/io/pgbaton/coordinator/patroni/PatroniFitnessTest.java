package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.operations.patroni.PatroniFitness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PatroniFitnessTest {

    private static final ClusterSpec SPEC = ClusterFiles.patroni("  patroni: { scope: shop }");

    private final PatroniKeys patroni = new PatroniKeys();

    @Test
    void shouldFindNoProblemInAHealthyCluster() {
        assertThat(found()).isEmpty();
    }

    @Test
    void shouldExplainHowToResumeAPausedPatroni() {
        // Given
        patroni.keys.put("config", "{\"ttl\":20,\"pause\":true}");

        // Then
        assertThat(found())
                .containsExactly(
                        ReadinessFinding.unfit(
                                ReadinessFinding.CLUSTER,
                                "Patroni is paused (maintenance mode), and will not replace a failed leader:"
                                        + " patronictl resume shop"));
    }

    @Test
    void shouldReportPendingRestarts() {
        // Given
        patroni.member(
                "pg2",
                "replica",
                "streaming",
                ",\"pending_restart\":true,\"pending_restart_reason\":{\"max_connections\":{}}");

        // Then
        assertThat(found())
                .containsExactly(
                        ReadinessFinding.weak(
                                "pg2",
                                "has a pending restart (max_connections): patronictl restart shop"
                                        + " pg2"));
    }

    @Test
    void shouldReportThatNoOtherMemberMayBecomeLeader() {
        // Given
        patroni.member("pg2", "replica", "streaming", ",\"tags\":{\"nofailover\":true}");
        patroni.keys.remove("members/pg3");

        // Then
        assertThat(found())
                .singleElement()
                .extracting(ReadinessFinding::text)
                .asString()
                .startsWith("no other member is promotable")
                .endsWith("patronictl reload shop");
    }

    @Test
    void shouldRecommendAnotherMemberIfNoOtherIsRunning() {
        // Given
        patroni.keys.remove("members/pg2");
        patroni.keys.remove("members/pg3");

        // Then
        assertThat(found())
                .singleElement()
                .extracting(ReadinessFinding::text)
                .asString()
                .endsWith("start Patroni on another node");
    }

    @Test
    void shouldNameAMemberIfOnlyItsApiIsUnreachable() {
        assertThat(PatroniFitness.unresponsiveApiWarnings(Map.of("pg1", true, "pg2", false)))
                .singleElement()
                .extracting(ReadinessFinding::node)
                .isEqualTo("pg2");
        assertThat(PatroniFitness.unresponsiveApiWarnings(Map.of("pg1", false, "pg2", false)))
                .isEmpty();
        assertThat(PatroniFitness.unresponsiveApiWarnings(Map.of("pg1", true, "pg2", true)))
                .isEmpty();
    }

    @Test
    void shouldPredictWhichMembersPatroniWouldPromote() {
        assertThat(succession("pg2")).isEqualTo(new Forecast.Succession.Of(List.of("pg2")));
    }

    /** Only a synchronous standby has every acknowledged commit. */
    @Test
    void shouldPredictThatNoMemberWouldBePromoted() {
        // When
        Forecast.Succession next = succession("pg3");

        // Then
        assertThat(next)
                .isInstanceOfSatisfying(
                        Forecast.Succession.NoSuccessor.class,
                        nobody -> assertThat(nobody.why()).endsWith("patronictl list shop"));
    }

    @Test
    void shouldPredictThatAPausedPatroniWouldNotFailOver() {
        // Given
        patroni.keys.put("config", "{\"pause\":true}");

        // When
        Forecast.Succession next = succession("pg2");

        // Then
        assertThat(next)
                .isInstanceOfSatisfying(
                        Forecast.Succession.NoSuccessor.class,
                        nobody -> assertThat(nobody.why()).endsWith("patronictl resume shop"));
    }

    /** Returns the forecast for the case that only this standby responds. */
    private Forecast.Succession succession(String answering) {
        return PatroniSuccession.of(
                SPEC,
                "pg1",
                patroni.state(),
                PatroniKeys.seen(answering, PatroniKeys.node(true, 3)));
    }

    private List<ReadinessFinding> found() {
        return PatroniFitness.of(SPEC, "pg1", patroni.state());
    }
}
