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
 * A bounded, ordered queue of events that are waiting to be sent. Observations are sent after all
 * other events, which operators and services depend on. They are also dropped first, because the
 * next probes produce newer ones. Thread-safe.
 */
final class Outbox {

    private final int capacity;
    private final TreeMap<Long, Envelope> events = new TreeMap<>();
    private final TreeMap<Long, Envelope> observations = new TreeMap<>();

    /** The sequence number of the latest low-priority event of each subject. */
    private final Map<Subject, Long> deferred = new HashMap<>();

    /**
     * The events of topics that are currently unusable, kept apart so that they do not block other
     * events.
     */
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

    /** An event with its sequence number in the queue. */
    record Entry(long sequence, Envelope envelope) {
        Topic topic() {
            return EventType.of(envelope.data()).topic();
        }

        boolean observation() {
            return topic() == Topic.OBSERVATIONS;
        }
    }

    private record Subject(Class<?> type, String cluster, String name) {}

    /** Queues an event to be sent immediately, together with any waiting low-priority events. */
    synchronized void add(Envelope envelope) {
        put(new Entry(++sequence, envelope));
        flushDeferred();
    }

    /**
     * Closes the queue: {@link #take} no longer waits for new events, and events that are still
     * added are due immediately.
     */
    synchronized void close() {
        closed = true;
        flushDeferred();
    }

    /** Makes all queued low-priority events due immediately. */
    synchronized void flushDeferred() {
        dueUpTo = sequence;
        dueAt = Long.MAX_VALUE;
        notifyAll();
    }

    /**
     * Queues a low-priority event that reports no change. The event waits until another event is
     * sent, or for {@code atMost}, so that the broker receives a few large requests. A newer event
     * with the same subject replaces it.
     */
    synchronized void addDeferred(Envelope envelope, Duration atMost) {
        Event event = envelope.data();
        Long older =
                deferred.put(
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
     * Returns an undelivered event to its original position in the queue. An observation is dropped
     * instead.
     */
    synchronized void putBack(Entry entry) {
        if (entry.observation()) {
            dropped++;
        } else {
            put(entry);
            notifyAll();
        }
    }

    /**
     * Removes and returns the next event to send, waiting up to {@code millis} for one. Returns
     * null if no event became due.
     */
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
        TreeMap<Long, Envelope> from = events.isEmpty() ? observations : events;
        Map.Entry<Long, Envelope> first = from.firstEntry();
        if (first == null || first.getKey() > dueUpTo) {
            return null;
        }
        from.pollFirstEntry();
        return new Entry(first.getKey(), first.getValue());
    }

    /**
     * Holds back the events of the given topics, and releases those of all other topics.
     * Observations are dropped rather than held back.
     */
    synchronized void holdBack(Set<Topic> topics) {
        if (topics.equals(unusable)) {
            return;
        }
        unusable = Set.copyOf(topics);
        TreeMap<Long, Envelope> all = new TreeMap<>();
        for (TreeMap<Long, Envelope> part : List.of(events, observations, held)) {
            all.putAll(part);
            part.clear();
        }
        all.forEach((place, envelope) -> put(new Entry(place, envelope)));
        notifyAll();
    }

    /** Returns the number of events that have been added since the queue was created. */
    synchronized long added() {
        return sequence;
    }

    /** Waits until more than this number of events have been added, or the queue is closed. */
    synchronized void awaitMoreThan(long added) throws InterruptedException {
        while (sequence <= added && !closed) {
            wait();
        }
    }

    /** Drops the waiting observations, which would be stale by the time they could be sent. */
    synchronized void dropObservations() {
        dropped += observations.size();
        observations.clear();
        // Nothing is deferred any more, so the next deferred event must wake a waiting thread.
        flushDeferred();
    }

    synchronized int size() {
        return sendable() + held.size();
    }

    /** Returns the number of queued events that are not held back. */
    synchronized int sendable() {
        return events.size() + observations.size();
    }

    /** Returns the number of events dropped since the queue was created. */
    synchronized long dropped() {
        return dropped;
    }

    synchronized void drop() {
        dropped++;
    }

    private void put(Entry entry) {
        if (!unusable.contains(entry.topic())) {
            (entry.observation() ? observations : events).put(entry.sequence(), entry.envelope());
        } else if (entry.observation()) {
            dropped++;
        } else {
            held.put(entry.sequence(), entry.envelope());
        }
        if (size() > capacity) {
            // Once held-back events fill more than half of the queue, they are dropped before
            // observations.
            TreeMap<Long, Envelope> victims = observations.isEmpty() ? events : observations;
            (victims.isEmpty() || held.size() > capacity / 2 ? held : victims).pollFirstEntry();
            dropped++;
        }
    }
}
