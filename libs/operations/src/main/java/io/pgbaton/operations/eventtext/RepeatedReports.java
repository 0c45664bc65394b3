package io.pgbaton.operations.eventtext;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventType;
import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes a pool event that another pool-configurator has just reported too. Each configurator
 * publishes what it did to a pool, but it is shown only once. Events are passed in time order,
 * forwards or backwards. Used by one thread.
 */
public final class RepeatedReports {

    private static final Duration DUPLICATE_WINDOW = Duration.ofSeconds(10);

    /** The last event of each pool that was not a repetition. */
    private final Map<List<String>, Envelope> last = new HashMap<>();

    /**
     * Returns whether the event should be shown, that is, whether it repeats no event that was
     * passed before.
     */
    public boolean isNew(Envelope envelope) {
        Event event = envelope.data();
        if (EventType.of(event).topic() != Topic.POOLS) {
            return true;
        }
        List<String> pool = List.of(event.cluster(), event.subject());
        Envelope before = last.get(pool);
        if (before != null
                && !before.source().equals(envelope.source())
                && EventSummary.of(before.data()).equals(EventSummary.of(event))
                && Duration.between(before.time(), envelope.time())
                                .abs()
                                .compareTo(DUPLICATE_WINDOW)
                        < 0) {
            return false;
        }
        last.put(pool, envelope);
        return true;
    }
}
