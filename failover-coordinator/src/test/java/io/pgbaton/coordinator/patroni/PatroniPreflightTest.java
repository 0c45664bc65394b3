package io.pgbaton.coordinator.patroni;

import static io.pgbaton.coordinator.patroni.PatroniKeys.judged;
import static io.pgbaton.coordinator.patroni.PatroniKeys.node;
import static io.pgbaton.coordinator.patroni.PatroniKeys.seen;
import static io.pgbaton.coordinator.patroni.PatroniKeys.streams;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PatroniPreflightTest {

    private static final ClusterSpec SPEC = ClusterFiles.patroni("");

    private final PatroniKeys patroni = new PatroniKeys();
    private Evidence evidence = seen(node(false, 3, streams("pg2", 16), streams("pg3", 0)));

    @Test
    void shouldPickASynchronousStandby() {
        // When
        SwitchoverReport report = report(null);

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.to()).isEqualTo("pg2");
    }

    @Test
    void shouldPickTheMostAdvancedStandbyIfNoneIsSynchronous() {
        // Given
        patroni.keys.remove("sync");

        // When, Then
        assertThat(report(null).to()).isEqualTo("pg3");
    }

    @Test
    void shouldReportWhyAMemberCannotBecomeLeader() {
        // Given
        patroni.keys.put("sync", "{\"leader\":\"pg1\",\"sync_standby\":\"pg2,pg3\"}");
        patroni.member("pg3", "replica", "streaming", ",\"tags\":{\"nofailover\":true}");
        evidence = seen(node(false, 3, streams("pg3", 0)));

        // When, Then
        assertThat(objections(null))
                .isEqualTo(
                        "pg2 is not among the primary's walsenders; pg3 has the tag nofailover or a failover_priority of 0");
        assertThat(objections("pg1")).isEqualTo("pg1 is the primary");
        assertThat(objections("pg9")).isEqualTo("pg9 is not a running Patroni member");
    }

    @Test
    void shouldNotRequestASwitchoverFromAPausedPatroni() {
        // Given
        patroni.keys.put("config", "{\"pause\":true}");

        // When, Then
        assertThat(objections("pg2")).isEqualTo("Patroni is paused; run patronictl resume");
    }

    @Test
    void shouldWaitForAMemberThatIsNotStreamingButNotForAnOperator() {
        // Given
        evidence = seen(node(false, 3, streams("pg3", 0)));

        // When, Then
        assertThat(preflight().mayPassSoon(report("pg2"), "pg2")).isTrue();
        assertThat(preflight().mayPassSoon(report("pg9"), "pg9")).isFalse();
        patroni.keys.put("config", "{\"pause\":true}");
        assertThat(preflight().mayPassSoon(report("pg2"), "pg2")).isFalse();
    }

    private String objections(@Nullable String wanted) {
        return report(wanted).failedChecks().stream()
                .map(SwitchoverReport.Check::detail)
                .collect(Collectors.joining("; "));
    }

    private SwitchoverReport report(@Nullable String wanted) {
        return preflight().report(wanted);
    }

    private PatroniPreflight preflight() {
        return new PatroniPreflight(
                SPEC,
                "pg1",
                patroni.state(),
                evidence,
                judged(new Verdict.Healthy()),
                null,
                Map.of());
    }
}
