package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the texts of the findings about pg1 and its standbys pg2 and pg3, under {@code ANY 1}. */
class FindingsTest {

    private static final String[] ALL = {"a", "b", "c"};

    private final EvidenceBuilder seen = new EvidenceBuilder();

    @Test
    void shouldReportWhichStandbysWritesWaitForAndWhatToStart() {
        // Given
        seen.answered("pg1", ALL).heartbeats("pg1", HeartbeatOutcome.UNANSWERED, 9000, ALL);
        seen.refused("pg2", 9, 9000, ALL).silent("pg3", 9000, ALL);

        // When
        Finding found = only(Kind.NO_WRITES, ComponentStatus.UNKNOWN);

        // Then
        assertThat(found.critical()).isTrue();
        assertThat(found.text())
                .isEqualTo(
                        "writes are blocked waiting for a standby of pg1: pg2 refuses connections; pg3 does not"
                                + " respond; start PostgreSQL on pg2 or pg3");
    }

    @Test
    void shouldReportWhyTheServerAcceptsNoWrites() {
        // Given
        seen.answered("pg1", ALL).streaming("pg2", "pg3");
        for (String vantage : ALL) {
            seen.heartbeat(
                    "pg1",
                    vantage,
                    new NodeObserved.Heartbeat(3, HeartbeatOutcome.FAILED, 9000, "wraparound"));
        }

        // When
        Finding found = only(Kind.NO_WRITES, ComponentStatus.UNKNOWN, "pg2", "pg3");

        // Then
        assertThat(found.text()).isEqualTo("writes are failing: pg1 responds, but wraparound");
    }

    /** Clients use their own roles and tables, so their writes may still succeed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "permission denied for table heartbeat (42501)",
                "no pg_hba.conf entry for user \"pgbaton_monitor\" (28000)",
                "relation \"pgbaton.heartbeat\" does not exist (42P01)"
            })
    void shouldNotReportWritesStoppedIfOnlyPgbatonsRoleIsRefused(String refused) {
        // Given
        seen.answered("pg1", ALL).streaming("pg2", "pg3");
        for (String vantage : ALL) {
            seen.heartbeat(
                    "pg1",
                    vantage,
                    new NodeObserved.Heartbeat(3, HeartbeatOutcome.FAILED, 9000, refused));
        }

        // When
        List<Finding> found = findings(ComponentStatus.UNKNOWN, Set.of("pg2", "pg3"));

        // Then
        assertThat(found)
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.kind()).isEqualTo(Kind.WRITES_UNPROVEN);
                    assertThat(finding.critical()).isFalse();
                    assertThat(finding.text()).endsWith(refused);
                });
    }

    /** The primary is running, and connected clients may still be able to write. */
    @Test
    void shouldReportWritesAsUnknownIfTheHealthMonitorsCannotLogIn() {
        // Given
        seen.outcome("pg1", ProbeOutcome.REJECTED, 9, 9000, ALL).streaming("pg2", "pg3");

        // When
        Finding found = only(Kind.WRITES_UNPROVEN, ComponentStatus.UNKNOWN, "pg2", "pg3");

        // Then
        assertThat(found.text())
                .startsWith(
                        "the health-monitors cannot write to pg1, so it is unknown whether clients can");
    }

    /**
     * Lag is measured as the age of the newest replayed write, so it also grows while the primary
     * accepts no writes.
     */
    @Test
    void shouldNotReportAStandbyAsLaggingWhileNothingIsWritten() {
        // Given
        seen.answered("pg1", ALL).state("pg2", EvidenceBuilder.late(50), ALL).streaming("pg3");
        seen.heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, ALL);
        Finding late = only(Kind.STANDBY_BEHIND, ComponentStatus.UNKNOWN, "pg2", "pg3");

        // When
        seen.heartbeats("pg1", HeartbeatOutcome.READ_ONLY, 9000, ALL);
        List<Finding> found = findings(ComponentStatus.UNKNOWN, Set.of("pg2", "pg3"));

        // Then
        assertThat(late.subject()).isEqualTo("pg2");
        assertThat(found).extracting(Finding::kind).doesNotContain(Kind.STANDBY_BEHIND);
    }

    /** A dead primary is reported by the refusal or by the failover. */
    @Test
    void shouldLeaveADeadPrimaryToTheVerdict() {
        // Given
        seen.refused("pg1", 9, 9000, ALL).cutOff("pg2", "pg3");

        // When
        List<Finding> found = findings(ComponentStatus.UNKNOWN, Set.of());

        // Then
        assertThat(found).extracting(Finding::kind).doesNotContain(Kind.NO_WRITES);
    }

    @Test
    void shouldReportThatNoFailoverCanStartIfTooFewMonitorsAreLeft() {
        // Given
        seen.answered("pg1", "a").heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, "a");
        ComponentStatus components =
                new ComponentStatus(
                        Map.of("b", "10.0.0.8:8081"),
                        Set.of(),
                        3,
                        3,
                        List.of(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        false,
                        null,
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        ComponentStatus.Addresses.NONE);

        // When
        List<Finding> found =
                findings(components, Set.of("pg2", "pg3")).stream()
                        .filter(finding -> finding.kind() == Kind.MONITOR_MISSING)
                        .toList();

        // Then
        assertThat(found).allMatch(Finding::critical);
        assertThat(found)
                .extracting(Finding::text)
                .containsExactly(
                        "the health-monitor of vantage b does not respond at 10.0.0.8:8081; check its"
                                + " log, its CPU load, and the network between it and the coordinators; until then, no failover can start",
                        "no health-monitor is running at vantage c; start one there; until then, no"
                                + " failover can start");
    }

    @Test
    void shouldFindAVantageThatCannotProbeARunningNode() {
        // Given
        seen.answered("pg1", "a", "b").silent("pg1", 9000, "c");
        seen.heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, "a", "b").streaming("pg2", "pg3");

        // When
        Finding found = only(Kind.NODE_NOT_SEEN, ComponentStatus.UNKNOWN, "pg2", "pg3");

        // Then
        assertThat(found.subject()).isEqualTo("pg1");
        assertThat(found.critical()).isFalse();
        assertThat(found.text()).startsWith("as seen from vantage c, pg1 does not respond");
    }

    @Test
    void shouldNotCountAnEtcdLearnerTowardTheQuorum() {
        // Given
        seen.answered("pg1", ALL).streaming("pg2", "pg3");
        ComponentStatus twoVotersAndALearner =
                new ComponentStatus(
                        Map.of(),
                        Set.of(),
                        3,
                        3,
                        List.of(),
                        Set.of(),
                        Set.of("etcd3:2379"),
                        Set.of(),
                        false,
                        null,
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        ComponentStatus.Addresses.NONE);

        // When
        FailureForecast forecast =
                new Forecast(
                                Fixtures.spec(3),
                                Fixtures.topology(3, 1),
                                seen.evidence(),
                                twoVotersAndALearner,
                                Set.of("pg2", "pg3"))
                        .predict(evidence -> new Forecast.Succession.Of(List.of("pg2")));

        // Then
        assertThat(forecast.losses())
                .filteredOn(loss -> loss.part().contains("etcd"))
                .singleElement()
                .extracting(FailureForecast.Loss::then)
                .isEqualTo("automatic failover is no longer possible");
    }

    private Finding only(Kind kind, ComponentStatus components, String... following) {
        List<Finding> found =
                findings(components, Set.of(following)).stream()
                        .filter(finding -> finding.kind() == kind)
                        .toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private List<Finding> findings(ComponentStatus components, Set<String> following) {
        Evidence evidence = seen.evidence();
        return Findings.of(
                Fixtures.spec(3),
                Fixtures.topology(3, 1),
                Judge.judge(Fixtures.spec(3), Fixtures.topology(3, 1), evidence),
                evidence,
                components,
                following,
                Set.of());
    }
}
