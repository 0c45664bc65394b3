package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@link EvidenceFeed} with a manual clock, which also drives the monitors' wall clocks. */
class EvidenceFeedTest {

    private static final Instant WALL = Instant.parse("2026-01-02T03:04:05Z");

    private long millis = 1000;
    private final EvidenceFeed feed = new EvidenceFeed(() -> millis * 1_000_000);

    @Test
    void shouldPollAVantageThatHasNeverReported() {
        // When
        boolean wanted = feed.needsPoll("a");

        // Then
        assertThat(wanted).isTrue();
    }

    @Test
    void shouldPollASilentVantageWhileOthersReport() {
        // Given
        answers("a");
        answers("b");

        // When
        millis += 401;
        answers("b");

        // Then
        assertThat(feed.needsPoll("a")).isTrue();
        assertThat(feed.needsPoll("b")).isFalse();
        assertThat(feed.isUnresponsive("a")).as("not for so short a time").isFalse();
    }

    @Test
    void shouldDetectAVantageThatDoesNotRespondToPolls() {
        // Given
        answers("a");

        // When
        millis += 3001;
        answers("b");

        // Then
        assertThat(feed.isUnresponsive("a")).isTrue();
        assertThat(feed.isUnresponsive("b")).isFalse();
    }

    /**
     * The age of observations from Kafka is unknown until their delay has been stable for a second.
     */
    @Test
    void shouldAcceptObservationsFromKafkaToo() {
        // When
        for (int i = 0; i < 6; i++) {
            feed.add(seen("a"));
            millis += 250;
        }

        // Then
        assertThat(feed.snapshot().of("pg1").values()).allMatch(AgedObservation::fresh);
        assertThat(feed.isUnresponsive("a")).isTrue();
    }

    @Test
    void shouldUseKafkaOnlyForTheSilentVantage() {
        // Given
        answers("a");
        millis += 3001;
        answers("b");
        millis += 250;

        // When
        feed.add(seen("a"));
        feed.add(seen("b"));

        // Then
        assertThat(feed.snapshot().of("pg1").values())
                .extracting(
                        observation -> observation.seen().vantage(),
                        observation -> observation.seen().at())
                .containsExactlyInAnyOrder(
                        tuple("a", WALL.plusMillis(millis)),
                        tuple("b", WALL.plusMillis(millis - 250)));
    }

    @Test
    void shouldKnowTheAgeOfAResponse() {
        // Given
        answers("a");

        // When
        millis += 250;

        // Then
        assertThat(feed.snapshot().of("pg1").values())
                .extracting(AgedObservation::age)
                .containsExactly(Duration.ofMillis(250));
    }

    /** The age of a response to a long poll is unknown until the monitor's clock has been read. */
    @Test
    void shouldAcceptAResponseWithoutAClockOnlyOnceTheClockWasRead() {
        // Given
        feed.addPollResponse("a", null, 0, List.of(seen("a")));
        assertThat(feed.snapshot().of("pg1")).isEmpty();
        answers("a");

        // When
        millis += 100;
        feed.addPollResponse("a", null, 0, List.of(seen("a")));
        millis += 10;

        // Then
        assertThat(feed.snapshot().of("pg1").values())
                .extracting(AgedObservation::age)
                .containsExactly(Duration.ofMillis(10));
    }

    private void answers(String vantage) {
        feed.addPollResponse(
                vantage, WALL.plusMillis(millis), millis * 1_000_000, List.of(seen(vantage)));
    }

    private NodeObserved seen(String vantage) {
        return new NodeObserved(
                "orders",
                vantage,
                "pg1",
                WALL.plusMillis(millis),
                ProbeOutcome.ANSWERED,
                WALL,
                0,
                1,
                null,
                1.0,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    @Test
    void shouldPollAnIdleClusterLessOftenAndNotWakeItsDecider() throws InterruptedException {
        // Given
        reportPrimary(ProbeOutcome.ANSWERED);
        feed.setActivity(EvidenceFeed.Activity.IDLE, "pg1");
        long news = feed.await(-1, Duration.ZERO);

        // When
        millis += 1000;
        assertThat(feed.needsPoll("a")).isFalse();
        millis += 1;
        assertThat(feed.needsPoll("a")).isTrue();
        assertThat(feed.snapshot().state("pg1")).isPresent();
        reportPrimary(ProbeOutcome.ANSWERED);

        // Then
        assertThat(feed.await(news, Duration.ZERO)).isEqualTo(news);
    }

    @Test
    void shouldEndIdlenessWithTheFirstFailedProbe() throws InterruptedException {
        // Given
        reportPrimary(ProbeOutcome.ANSWERED);
        feed.setActivity(EvidenceFeed.Activity.IDLE, "pg1");
        long news = feed.await(-1, Duration.ZERO);

        // When
        reportPrimary(ProbeOutcome.REFUSED);
        millis += 1001;

        // Then
        assertThat(feed.await(news, Duration.ZERO)).isNotEqualTo(news);
        assertThat(feed.isIdle()).isFalse();
        assertThat(feed.snapshot().of("pg1").values()).noneMatch(AgedObservation::fresh);
    }

    @Test
    void shouldKeepTheShortValidityUntilThePrimaryIsHealthy() {
        reportPrimary(ProbeOutcome.ANSWERED);

        millis += 1001;

        assertThat(feed.snapshot().state("pg1")).isEmpty();
    }

    private void reportPrimary(ProbeOutcome outcome) {
        Instant at = WALL.plusMillis(millis);
        NodeState state = outcome == ProbeOutcome.ANSWERED ? DeciderFixture.primary() : null;
        feed.addPollResponse(
                "a",
                at,
                millis * 1_000_000,
                List.of(
                        new NodeObserved(
                                "orders", "a", "pg1", at, outcome, WALL, 0, 1, null, 1.0, null,
                                state, null, null, null, null)));
    }
}
