package io.pgbaton.gateway.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.PoolFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventBufferTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private Instant now = NOON.plusSeconds(60);
    private final EventBuffer buffer = new EventBuffer(3, () -> now);

    @Test
    void shouldResumeAtAnotherGatewayThatReadInAnotherOrder() throws InterruptedException {
        // Given
        EventBuffer.Reading reading = buffer.subscribeFrom(ReadPosition.START);
        buffer.add(alert(0, "a"));
        buffer.add(pool(0, "b"));
        take(reading);
        String last = reading.position().toString();
        EventBuffer other = new EventBuffer(3, () -> now);
        other.add(pool(0, "b"));
        other.add(pool(1, "c"));
        other.add(alert(0, "a"));
        other.add(alert(1, "d"));

        // When
        List<String> rest = take(other.subscribeFrom(ReadPosition.parse(last)));

        // Then
        assertThat(last).isEqualTo("pools-0:1,alerts-0:1");
        assertThat(rest).containsExactly("c", "d");
    }

    @Test
    void shouldReportWhatASlowReaderHasMissed() throws InterruptedException {
        // Given
        EventBuffer.Reading reading = buffer.subscribeFromNow();
        for (int i = 0; i < 5; i++) {
            buffer.add(alert(i, "e" + i));
        }

        // When
        boolean missed = reading.skipMissed();

        // Then
        assertThat(missed).isTrue();
        assertThat(reading.skipMissed()).isFalse();
        assertThat(take(reading)).containsExactly("e2", "e3", "e4");
    }

    @Test
    void shouldEvictTheOldestEventOfTheSameTopicOnly() {
        // Given
        buffer.add(alert(0, "rare"));

        // When
        for (int i = 0; i < 5; i++) {
            buffer.add(pool(i, "p" + i));
        }

        // Then
        assertThat(buffer.newest(10)).extracting(Envelope::id).contains("rare", "p4").hasSize(4);
    }

    @Test
    void shouldSkipDuplicateEvents() throws InterruptedException {
        // Given
        EventBuffer.Reading reading = buffer.subscribeFromNow();

        // When
        buffer.add(alert(0, "a"));
        buffer.add(alert(0, "a"));
        buffer.add(alert(1, "a"));

        // Then
        assertThat(take(reading)).containsExactly("a");
    }

    /**
     * A recreated topic's offsets restart at zero. This affects both connected and reconnecting
     * subscribers.
     */
    @Test
    void shouldContinueWithARecreatedTopic() throws InterruptedException {
        // Given
        for (int i = 0; i < 3; i++) {
            buffer.add(alert(i, "old" + i));
        }
        EventBuffer.Reading reading = buffer.subscribeFromNow();
        String last = reading.position().toString();

        // When
        buffer.add(alertAt(90, 0, "new0"));
        buffer.add(alertAt(91, 1, "new1"));
        buffer.add(alertAt(90, 0, "new0"));

        now = NOON.plusSeconds(100);
        EventBuffer.Reading late = buffer.subscribeFrom(ReadPosition.parse(last));
        EventBuffer.Reading fresh = buffer.subscribeFrom(ReadPosition.parse("alerts-0:1"));
        buffer.add(alertAt(110, 2, "new2"));

        // Then
        assertThat(take(reading)).containsExactly("new0", "new1", "new2");
        assertThat(take(late)).as("one with an id of the old topic").containsExactly("new2");
        assertThat(take(fresh)).containsExactly("new1", "new2");
        assertThat(reading.skipMissed()).isFalse();
    }

    /** Kafka's client rereads a topic from the beginning if it loses its position. */
    @Test
    void shouldNotMistakeRereadEventsForANewTopic() throws InterruptedException {
        // Given
        for (int i = 0; i < 5; i++) {
            buffer.add(alert(i, "e" + i));
        }
        EventBuffer.Reading reading = buffer.subscribeFromNow();

        // When
        buffer.add(alert(0, "e0"));

        // Then
        assertThat(take(reading)).isEmpty();
    }

    @Test
    void shouldBeginNowWithoutAPosition() throws InterruptedException {
        // Given
        buffer.add(alert(0, "old"));
        EventBuffer.Reading reading = buffer.subscribeFromNow();

        // When
        buffer.add(alert(1, "new"));

        // Then
        assertThat(take(reading)).containsExactly("new");
    }

    @Test
    void shouldListEventsOnceAndReportEvictedOnesOnlyIfTheyWereRequested() {
        // Given
        for (int i = 0; i < 5; i++) {
            buffer.add(alert(i, "e" + i));
        }

        // When
        EventBuffer.Batch recent = buffer.read(null, NOON.plusSeconds(3));
        buffer.add(pool(0, "late"));
        EventBuffer.Batch next = buffer.read(recent.next(), Instant.MIN);

        // Then
        assertThat(recent.events()).extracting(Envelope::id).containsExactly("e3", "e4");
        assertThat(next.events()).extracting(Envelope::id).containsExactly("late");
        assertThat(List.of(recent, next, buffer.read(null, NOON)))
                .extracting(EventBuffer.Batch::incomplete)
                .containsExactly(false, false, true);
    }

    @Test
    void shouldRefuseAPositionOfAnotherStream() {
        assertThatThrownBy(() -> ReadPosition.parse("42"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ReadPosition.parse("weather-0:1"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static List<String> take(EventBuffer.Reading reading) throws InterruptedException {
        List<String> ids = new ArrayList<>();
        for (Envelope e = reading.next(Duration.ZERO); e != null; e = reading.next(Duration.ZERO)) {
            ids.add(e.id());
        }
        return ids;
    }

    private static ReceivedEvent alert(long offset, String id) {
        return heard(offset, id, new AlertResolved("orders", "pg1", "disk-full", NOON));
    }

    private static ReceivedEvent alertAt(int second, long offset, String id) {
        return new ReceivedEvent(
                0,
                offset,
                new Envelope(
                        id,
                        "/test",
                        NOON.plusSeconds(second),
                        new AlertResolved("orders", "pg1", "disk-full", NOON)));
    }

    private static ReceivedEvent pool(long offset, String id) {
        return heard(offset, id, new PoolFailed("orders", "rw", 1, "refused", NOON));
    }

    private static ReceivedEvent heard(long offset, String id, Event event) {
        return new ReceivedEvent(
                0, offset, new Envelope(id, "/test", NOON.plusSeconds(offset), event));
    }
}
