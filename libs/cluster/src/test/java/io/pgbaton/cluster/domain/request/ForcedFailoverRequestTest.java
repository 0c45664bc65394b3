package io.pgbaton.cluster.domain.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest.State;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ForcedFailoverRequestTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final FailoverReport report =
            new FailoverReport(
                    "pg1",
                    "pg2",
                    List.of(new SwitchoverReport.Check("hold", true, "none")),
                    List.of(
                            new FailoverReport.Line(
                                    "pg2", "candidate", "now", Lsn.parse("0/3000000"))),
                    List.of("pg3"),
                    16L,
                    null);
    private final ForcedFailoverRequest look =
            ForcedFailoverRequest.dryRun("1", "ann", "the room burns", "pg2", true, NOW);
    private final ForcedFailoverRequest request = look.confirm("2", report.missing(), NOW);

    @Test
    void shouldAcceptOnlyTheLossThatTheDryRunShowed() {
        // Then
        assertThat(look.dryRun()).isTrue();
        assertThat(look.without()).isEmpty();
        assertThat(request.dryRun()).isFalse();
        assertThat(request.without()).containsExactly("pg3");
        assertThat(request.id()).isEqualTo("2");
    }

    @Test
    void shouldApplyToOneEpochAndOnlyWhileRunning() {
        // When
        ForcedFailoverRequest running = request.running(new Epoch(4), report);

        // Then
        assertThat(request.runsIn(new Epoch(4))).isFalse();
        assertThat(running.runsIn(new Epoch(4))).isTrue();
        assertThat(running.runsIn(new Epoch(5))).isFalse();
        assertThat(running.ended(sealed("pg2")).runsIn(new Epoch(4))).isFalse();
    }

    @Test
    void shouldDescribeWhoForcedItAndWhatTheyAccepted() {
        // Then
        assertThat(request.describe())
                .isEqualTo(
                        "forced by ann, accepting the loss of commits that exist only on pg3, with the old primary declared powered off or isolated: the room burns");
    }

    @Test
    void shouldDeriveItsResultFromWhichNodeIsPrimary() {
        // Given
        ForcedFailoverRequest running = request.running(new Epoch(4), report);

        // Then
        assertThat(running.ended(sealed("pg2")).state()).isEqualTo(State.DONE);
        assertThat(running.ended(sealed("pg3")).state()).isEqualTo(State.DONE);
        assertThat(running.ended(sealed("pg1")).state()).isEqualTo(State.READOPTED);
    }

    @Test
    void shouldNotBeAnsweredTwice() {
        // Given
        ForcedFailoverRequest running = request.running(new Epoch(4), report);

        // Then
        assertThatIllegalStateException()
                .isThrownBy(() -> running.endedWithoutChange(State.REFUSED, "no", report));
        assertThatIllegalStateException().isThrownBy(() -> running.running(new Epoch(5), report));
    }

    /**
     * A withdrawn request stays withdrawn, whatever the outcome of the recovery that continues
     * without it.
     */
    @Test
    void shouldEndOnlyWhileItRuns() {
        // Given
        ForcedFailoverRequest withdrawn =
                request.running(new Epoch(4), report).withdrawn("pg3 is back");

        // Then
        assertThatIllegalStateException().isThrownBy(() -> withdrawn.ended(sealed("pg2")));
        assertThatIllegalStateException().isThrownBy(() -> withdrawn.withdrawn("again"));
        assertThatIllegalStateException().isThrownBy(() -> request.withdrawn("pg3 is back"));
    }

    @Test
    void shouldExpireIfNotStarted() {
        // Then
        assertThat(request.expired(NOW.plusSeconds(60))).isFalse();
        assertThat(request.expired(NOW.plusSeconds(61))).isTrue();
        assertThat(request.running(new Epoch(4), report).expired(NOW.plusSeconds(61))).isFalse();
    }

    @Test
    void shouldSurviveAJsonRoundTrip() {
        // Given
        ForcedFailoverRequest running = request.running(new Epoch(4), report);

        // When
        ForcedFailoverRequest read = Json.read(Json.write(running), ForcedFailoverRequest.class);

        // Then
        assertThat(read).isEqualTo(running);
    }

    private static Topology sealed(String primary) {
        QuorumRule rule = new QuorumRule(new Epoch(4), primary, new TreeSet<>(List.of("pg9")), 1);
        return new Topology(new Epoch(4), primary, rule, null, 2, NOW, "forced");
    }
}
