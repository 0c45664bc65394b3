package io.pgbaton.cluster.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.site.SiteReport.NodeLine;
import io.pgbaton.cluster.domain.site.SiteReport.Role;
import io.pgbaton.cluster.domain.site.SiteReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteReportTest {

    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final Instant STALE = AT.plusSeconds(30);

    @Test
    void shouldCountTheLagUpToNowOnceTheReportIsStale() {
        // Given
        SiteReport report = report(Role.SERVES, true, AT.minusSeconds(2));

        // When, Then
        assertThat(report.standbySiteLag(STALE.minusMillis(1))).contains(Duration.ofSeconds(2));
        assertThat(report.standbySiteLag(STALE)).contains(Duration.ofSeconds(32));
        assertThat(report.describe(AT)).contains("2 s behind");
        assertThat(report.describe(STALE)).startsWith("The state of the sites is unknown");
    }

    @Test
    void shouldReportNeitherAnUnknownLagAsZeroNorANegativeLag() {
        // When, Then
        assertThat(report(Role.SERVES, true, null).standbySiteLag(AT)).isEmpty();
        assertThat(report(Role.SERVES, true, null).describe(AT)).contains("lag is unknown");
        assertThat(report(Role.SERVES, true, AT.plusSeconds(1)).standbySiteLag(AT))
                .contains(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({"SERVES", "FOLLOWS", "GIVES"})
    void shouldSayWhenTheOtherSiteDoesNotRespond(Role role) {
        // When, Then
        assertThat(report(role, false, AT).describe(AT)).contains("does not respond");
        assertThat(report(role, true, AT).describe(AT)).doesNotContain("does not respond");
    }

    @ParameterizedTest
    @CsvSource({"SERVES, true", "FOLLOWS, true", "GIVES, false", "REPLACED, false", "WAITS, false"})
    void shouldAllowWritesOnlyWhileASiteIsKnownToBeActive(Role role, boolean writable) {
        // When, Then
        assertThat(report(role, true, AT).writable("b1", AT)).isEqualTo(writable);
    }

    @Test
    void shouldAllowWritesToARemotePrimaryOnlyIfItWasRecentlySeenWritable() {
        // Given
        SiteReport report = report(Role.FOLLOWS, true, AT);

        // When, Then
        assertThat(report.writable("b2", AT)).isFalse();
        assertThat(report.writable("b1", STALE)).isFalse();
    }

    private static SiteReport report(Role role, boolean answers, @Nullable Instant completeUntil) {
        List<NodeLine> nodes =
                List.of(
                        new NodeLine("b1", "b", State.WRITABLE, null),
                        new NodeLine("b2", "b", State.REPLICATING, null));
        return new SiteReport(AT, "a", "b", role, answers, completeUntil, nodes, List.of(), null);
    }
}
