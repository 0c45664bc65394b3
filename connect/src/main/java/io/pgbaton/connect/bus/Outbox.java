package io.pgbaton.connect.bus;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventType;
import io.pgbaton.events.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Events that wait to be sent, in order, bounded. What a person or a service must know goes before
 * observations, and observations are dropped before anything else is: the next round brings newer
 * ones. Thread-safe.
 */
final class Outbox {

    private final int capacity;
    private final TreeMap<Long, Envelope> news = new TreeMap<>();
    private final TreeMap<Long, Envelope> observations = new TreeMap<>();

    /** Where what waits at leisure stands. */
    private final Map<Subject, Long> leisurely = new HashMap<>();

    /** The events of topics that cannot be used now; they are not in the way of the others. */
    private final TreeMap<Long, Envelope> held = new TreeMap<>();

    private Set<Topic> unusable = Set.of();
    private long sequence;
    private long dueUpTo;
    private long dueAt = Long.MAX_VALUE;
    private long dropped;
    private boolean closed;

    Outbox(int capacity) {
        this.capacity = capacity;
    }

    /** An event with its place in the order. */
    record Entry(long sequence, Envelope envelope) {
        Topic topic() {
            return EventType.of(envelope.data()).topic();
        }

        boolean observation() {
            return topic() == Topic.OBSERVATIONS;
        }
    }

    private record Subject(Class<?> type, String cluster, String name) {}

    /** Takes an event in that is to go at once; what waited at leisure goes with it. */
    synchronized void add(Envelope envelope) {
        put(new Entry(++sequence, envelope));
        hurry();
    }

    /** Nobody waits for what may come any more; what still comes goes at once. */
    synchronized void close() {
        closed = true;
        hurry();
    }

    /** Nothing waits at leisure any more. */
    synchronized void hurry() {
        dueUpTo = sequence;
        dueAt = Long.MAX_VALUE;
        notifyAll();
    }

    /**
     * Takes an event in that says nothing new: it waits until another one goes, or for that long,
     * so that a broker has few requests with much in each. A newer one of the same subject takes
     * its place.
     */
    synchronized void addAtLeisure(Envelope envelope, Duration atMost) {
        Event event = envelope.data();
        Long older =
                leisurely.put(
                        new Subject(event.getClass(), event.cluster(), event.subject()),
                        ++sequence);
        if (older != null && older > dueUpTo) {
            observations.remove(older);
        }
        put(new Entry(sequence, envelope));
        if (dueAt == Long.MAX_VALUE) {
            dueAt = System.nanoTime() + atMost.toNanos();
            notifyAll();
        }
    }

    /**
     * Puts an event that was not delivered back where it was; an observation is dropped instead.
     */
    synchronized void putBack(Entry entry) {
        if (entry.observation()) {
            dropped++;
        } else {
            put(entry);
            notifyAll();
        }
    }

    /** The next event to be sent; waits for one at most so long; null when none came. */
    synchronized @Nullable Entry take(long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            Entry due = pollDue();
            if (due != null) {
                return due;
            }
            long now = System.nanoTime();
            long until = dueAt == Long.MAX_VALUE || dueAt - end > 0 ? end : dueAt;
            if (closed || end - now <= 0) {
                return null;
            }
            TimeUnit.NANOSECONDS.timedWait(this, Math.max(1_000, until - now));
        }
    }

    private @Nullable Entry pollDue() {
        if (closed || (dueAt != Long.MAX_VALUE && System.nanoTime() - dueAt >= 0)) {
            dueUpTo = sequence;
            dueAt = Long.MAX_VALUE;
        }
        TreeMap<Long, Envelope> from = news.isEmpty() ? observations : news;
        Map.Entry<Long, Envelope> first = from.firstEntry();
        if (first == null || first.getKey() > dueUpTo) {
            return null;
        }
        from.pollFirstEntry();
        return new Entry(first.getKey(), first.getValue());
    }

    /** From now on the events of these topics, and only these, wait; observations are dropped. */
    synchronized void holdBack(Set<Topic> topics) {
        if (topics.equals(unusable)) {
            return;
        }
        unusable = Set.copyOf(topics);
        TreeMap<Long, Envelope> all = new TreeMap<>();
        for (TreeMap<Long, Envelope> part : List.of(news, observations, held)) {
            all.putAll(part);
            part.clear();
        }
        all.forEach((place, envelope) -> put(new Entry(place, envelope)));
        notifyAll();
    }

    /** Drops the waiting observations, which would be stale by the time they could be sent. */
    synchronized void dropObservations() {
        dropped += observations.size();
        observations.clear();
    }

    synchronized int size() {
        return sendable() + held.size();
    }

    /** How many events wait that are not held back. */
    synchronized int sendable() {
        return news.size() + observations.size();
    }

    /** How many events were given up since the start. */
    synchronized long dropped() {
        return dropped;
    }

    synchronized void drop() {
        dropped++;
    }

    private void put(Entry entry) {
        if (!unusable.contains(entry.topic())) {
            (entry.observation() ? observations : news).put(entry.sequence(), entry.envelope());
        } else if (entry.observation()) {
            dropped++;
        } else {
            held.put(entry.sequence(), entry.envelope());
        }
        if (size() > capacity) {
            // Held events give way to observations once they fill half of the queue.
            TreeMap<Long, Envelope> victims = observations.isEmpty() ? news : observations;
            (victims.isEmpty() || held.size() > capacity / 2 ? held : victims).pollFirstEntry();
            dropped++;
        }
    }
}
