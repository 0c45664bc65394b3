package io.pgbaton.monitor;

import static io.pgbaton.monitor.SimulatedVantage.FOREVER;
import static io.pgbaton.monitor.SimulatedVantage.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.util.List;
import java.util.OptionalLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/**
 * Tests when a vantage reports a node as silent, in virtual time. All times are in milliseconds.
 */
class SilenceDetectionTest {

    @Property(tries = 200)
    void shouldHaveAMajorityWithin270MillisecondsAfterTheSilence(
            @ForAll @IntRange(min = 1000, max = 1249) int failure,
            @ForAll @IntRange(min = 1000, max = 6000) int silence) {
        // When
        List<Long> reported =
                SimulatedVantage.NAMES.stream()
                        .map(name -> new SimulatedVantage(name, silence).losing(failure, FOREVER))
                        .map(vantage -> vantage.reportedAt().orElseThrow())
                        .sorted()
                        .toList();

        // Then
        assertThat(reported.get(1) - failure - silence).isBetween(100L, 270L);
    }

    @Property(tries = 200)
    void shouldNeverReportAnOutageThatIsShorterThanTheSilence(
            @ForAll @IntRange(min = 1000, max = 1249) int failure,
            @ForAll @IntRange(min = 1000, max = 6000) int silence,
            @ForAll @IntRange(min = 0, max = 500) int shorterBy,
            @ForAll @IntRange(min = 1, max = 399) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", silence);
        vantage.losing(2000 + failure, 2000 + failure + silence - shorterBy).latency = latency;

        // When, Then
        assertThat(vantage.reportedAt()).isEmpty();
    }

    @Test
    void shouldGiveANodeThatWasSlowTheWholeTimeoutForTheDecidingProbe() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).losing(2000, FOREVER);
        vantage.latency = 60;

        // When, Then
        assertThat(vantage.reportedAt().orElseThrow())
                .isGreaterThanOrEqualTo(2000 + 3000 + TIMEOUT);
    }

    @Test
    void shouldProbeTheStandbysTogetherWithTheDecidingProbe() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).losing(1000, FOREVER);

        // When
        long reported = vantage.reportedAt().orElseThrow();

        // Then
        assertThat(vantage.standbysProbedAt).isEqualTo(reported - TIMEOUT / 4);
    }

    @Property(tries = 100)
    void shouldKeepItsConnectionToANodeThatAnswersWithinTheSilence(
            @ForAll @IntRange(min = 401, max = 2999) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000);
        vantage.slowFrom = 1000;
        vantage.latency = latency;

        // When
        OptionalLong reported = vantage.reportedAt();

        // Then: only the first late answer may be reported as missed, or cause a login beside it
        assertThat(reported).isEmpty();
        assertThat(vantage.logins).isLessThanOrEqualTo(latency < 1000 ? 1 : 2);
        assertThat(vantage.seen)
                .filteredOn(seen -> seen.at().toEpochMilli() > 5000)
                .isNotEmpty()
                .allSatisfy(seen -> {
                    assertThat(seen.outcome()).isEqualTo(ProbeOutcome.ANSWERED);
                    assertThat(seen.latencyMillis()).isCloseTo(latency, within(1.0));
                });
    }

    @Property(tries = 50)
    void shouldConnectToANodeThatIsAlreadySlow(
            @ForAll @IntRange(min = 401, max = 2900) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 60_000);
        vantage.latency = latency;

        // When
        vantage.reportedAt();

        // Then
        assertThat(vantage.seen.getLast().outcome()).isEqualTo(ProbeOutcome.ANSWERED);
        assertThat(vantage.logins).isOne();
    }

    @Property(tries = 50)
    void shouldReportASlowNodeThatFailsAsSoonAsItsNextProbeHasWaitedForTheSilence(
            @ForAll @IntRange(min = 401, max = 2900) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).losing(10_000, FOREVER);
        vantage.slowFrom = 1000;
        vantage.latency = latency;

        // When, Then
        assertThat(vantage.reportedAt().orElseThrow() - 10_000)
                .isBetween(3000L, latency + 250 + 3000 + 250 + TIMEOUT);
    }

    @Property(tries = 20)
    void shouldKeepItsConnectionToAFrozenNodeUntilAnotherOneWorks(
            @ForAll @IntRange(min = 7000, max = 60_000) int thawedAt) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000);
        vantage.frozenFrom = 900;
        vantage.frozenUntil = thawedAt;
        vantage.rejectsFrom = 900;

        // When
        vantage.runUntil(thawedAt + 2000);

        // Then: the answer to the first probe is too old to be reported
        assertThat(vantage.seen.getLast().outcome()).isEqualTo(ProbeOutcome.ANSWERED);
        assertThat(vantage.seen).allMatch(seen -> seen.latencyMillis() <= 6000);
    }

    @Test
    void shouldOpenOneConnectionAtATimeToALostNode() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 60_000).losing(1000, FOREVER);

        // When
        vantage.reportedAt();

        // Then: each attempt has 3 s
        assertThat(vantage.logins).isBetween(9, 11);
    }

    @Property(tries = 100)
    void shouldNotCountTheTimeInWhichTheMonitorItselfWasStalled(
            @ForAll @IntRange(min = 1300, max = 3900) int from,
            @ForAll @IntRange(min = 300, max = 10_000) int length) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).losing(1000, FOREVER);
        vantage.time.stall(due -> due >= from && due < from + length ? from + length : due);

        // When, Then: up to one tick of a stall is not noticed
        assertThat(vantage.reportedAt().orElseThrow())
                .isGreaterThanOrEqualTo(1000 + 3000 + length - 100);
    }

    @Property(tries = 100)
    void shouldNotBlameAHealthyNodeWhileTheMonitorIsStarved(
            @ForAll @IntRange(min = 1000, max = 8000) int period,
            @ForAll @IntRange(min = 1, max = 150) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000);
        vantage.latency = latency;
        starve(vantage, period);

        // When
        vantage.reportedAt();

        // Then
        assertThat(vantage.time.overloaded()).isTrue();
        assertThat(vantage.seen)
                .isNotEmpty()
                .allSatisfy(seen -> {
                    assertThat(seen.outcome()).isEqualTo(ProbeOutcome.ANSWERED);
                    assertThat(seen.latencyMillis()).isLessThan(TIMEOUT);
                });
    }

    @Test
    void shouldNotReportTimeoutsWhileTheMonitorIsStarved() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).losing(8000, FOREVER);
        starve(vantage, 1000);

        // When
        vantage.reportedAt();

        // Then
        assertThat(vantage.seen)
                .extracting(NodeObserved::outcome)
                .containsOnly(ProbeOutcome.ANSWERED);
    }

    @Test
    void shouldReportRefusedConnectionsWhileTheMonitorIsStarved() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000);
        vantage.refusesFrom = 8000;
        starve(vantage, 3500);

        // When
        vantage.reportedAt();

        // Then
        assertThat(vantage.seen.getLast().outcome()).isEqualTo(ProbeOutcome.REFUSED);
        assertThat(vantage.seen.getLast().outcomeCount()).isGreaterThan(1);
    }

    /** Lets the monitor run for only 50 ms in each period, after its first two seconds. */
    private static void starve(SimulatedVantage vantage, long period) {
        vantage.time.stall(
                due -> due < 2000 || due % period < 50 ? due : due - due % period + period);
    }
}
