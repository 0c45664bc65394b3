package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.ReplayBacklog;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.restart.RestartPlan;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.operations.readiness.Lag;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is reported about pg3, a standby of pg1 that lags in replay. */
class ReplayLagTest {

    private static final String[] ALL = {"a", "b", "c"};
    private static final String BACKLOG = "60 MB of WAL, which takes about 30 s";

    private final ClusterSpec spec = Fixtures.spec(3);
    private final Topology topology = Fixtures.topology(3, 1);
    private final EvidenceBuilder seen =
            new EvidenceBuilder().answered("pg1", ALL).streaming("pg2", "pg3");

    @ParameterizedTest
    @CsvSource({
        "0, about 1 s",
        "119, about 119 s",
        "120, about 2 min",
        ", 'an unknown time, because replay is not advancing'"
    })
    void shouldEstimateTheReplay(@Nullable Long seconds, String time) {
        assertThat(backlog(seconds).describe()).isEqualTo("60 MB of WAL, which takes " + time);
    }

    @Test
    void shouldWarnOnlyOfAReplayThatTakesMoreThanTenSeconds() {
        assertThat(findings(lagging(10L), "pg2", "pg3")).isEmpty();
        assertThat(findings(lagging(null), "pg2", "pg3")).isEmpty();
        assertThat(findings(lagging(30L), "pg2", "pg3"))
                .singleElement()
                .asString()
                .startsWith("pg3 lags in replay")
                .contains(BACKLOG);
    }

    @Test
    void shouldNameTheReplayAsTheReasonWhyAStandbyDoesNotStream() {
        // When
        seen.cutOff("pg3");

        // Then
        assertThat(findings(lagging(30L), "pg2"))
                .containsExactly("pg3 does not stream from pg1: it must first replay " + BACKLOG);
    }

    @Test
    void shouldNotNameTheReplayOfAStandbyThatIsDown() {
        // When
        seen.refused("pg3", 9, 9000, ALL);

        // Then
        assertThat(findings(lagging(30L), "pg2"))
                .singleElement()
                .asString()
                .contains("it refuses connections; start PostgreSQL there");
    }

    @Test
    void shouldNotAdviseStartingAStandbyThatIsStarting() {
        // When
        seen.restarting("pg3", 9000, ALL);

        // Then
        assertThat(findings(lagging(30L), "pg2"))
                .singleElement()
                .asString()
                .endsWith("; its log shows the progress");
        assertThat(seen.aged("pg3", Duration.ofMinutes(1)).evidence().isStartingOrStopping("pg3"))
                .isFalse();
    }

    @Test
    void shouldForecastTheDelayOfAFailover() {
        // When
        Forecast forecast =
                new Forecast(
                        spec,
                        topology,
                        lagging(30L),
                        ComponentStatus.UNKNOWN,
                        Set.of("pg2", "pg3"));

        // Then
        assertThat(forecast.predict(_ -> new Forecast.Succession.Of(List.of("pg2"))).losses())
                .filteredOn(loss -> loss.part().equals("pg1"))
                .singleElement()
                .satisfies(loss ->
                        assertThat(loss.then())
                                .isEqualTo(
                                        "pg2 takes over with a delay: pg3 must first replay "
                                                + BACKLOG));
    }

    @Test
    void shouldReportTheReplayPositionOnlyWhileAStandbyIsTooFarBehindForASwitchover() {
        // Given
        seen.state("pg1", NodeStates.primary(new Lsn(Lag.MAX_BYTES + 6).toString()), ALL)
                .state("pg2", NodeStates.following("pg2", "0/6"), ALL)
                .state("pg3", NodeStates.following("pg3", "0/5"), ALL);

        // When
        RestartPlan plan = new RestartPlan(spec, topology, seen.evidence());

        // Then
        assertThat(plan.replayedWhileBehind("pg2")).isEmpty();
        assertThat(plan.replayedWhileBehind("pg3")).contains(new Lsn(5));
    }

    private Evidence lagging(@Nullable Long seconds) {
        return seen.evidence().withBacklogs(Map.of("pg3", backlog(seconds)));
    }

    private static ReplayBacklog backlog(@Nullable Long seconds) {
        return new ReplayBacklog(60 << 20, seconds == null ? null : Duration.ofSeconds(seconds));
    }

    private List<String> findings(Evidence evidence, String... following) {
        return Findings.of(
                        spec,
                        topology,
                        Judge.judge(spec, topology, evidence),
                        evidence,
                        ComponentStatus.UNKNOWN,
                        Set.of(following),
                        Set.of())
                .stream()
                .filter(finding ->
                        finding.kind() == Finding.Kind.STANDBY_BEHIND
                                || finding.kind() == Finding.Kind.STANDBY_MISSING)
                .map(Finding::text)
                .toList();
    }
}
