package io.pgbaton.gateway.events;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Topic;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the latest events of each topic, in the order in which they were read. Each subscriber
 * holds a {@link Reading} and takes one event at a time. A slow subscriber uses no extra memory: it
 * misses the events that are evicted meanwhile, and is notified of that.
 */
public final class EventBuffer {

    private final int perTopic;
    private final TreeMap<Long, ReceivedEvent> all = new TreeMap<>();
    private final Map<Topic, ArrayDeque<Long>> byTopic = new EnumMap<>(Topic.class);
    private final Set<String> known = new HashSet<>();
    private final Map<Partition, Instant> latest = new HashMap<>();
    private final InstantSource clock;
    private ReadPosition read = ReadPosition.START;
    private ReadPosition forgotten = ReadPosition.START;
    private Instant newestForgotten = Instant.MIN;
    private long count;

    /**
     * @param perTopic how many events to keep for each topic
     */
    public EventBuffer(int perTopic, InstantSource clock) {
        this.perTopic = perTopic;
        this.clock = clock;
    }

    /** Adds an event, unless it is a duplicate. */
    synchronized void add(ReceivedEvent event) {
        Partition partition = event.topicPartition();
        Instant time = event.envelope().time();
        Instant before = latest.getOrDefault(partition, Instant.MIN);
        if (event.offset() < read.of(partition)) {
            if (!time.isAfter(before)) {
                return;
            }
            resetPartition(partition);
        }
        latest.put(partition, time.isAfter(before) ? time : before);
        read = read.with(partition, event.offset() + 1);
        if (!known.add(deduplicationKey(event))) {
            return;
        }
        all.put(++count, event);
        ArrayDeque<Long> topic =
                byTopic.computeIfAbsent(partition.topic(), t -> new ArrayDeque<>(perTopic));
        topic.addLast(count);
        if (topic.size() > perTopic) {
            ReceivedEvent oldest = all.remove(topic.removeFirst());
            if (oldest != null) {
                known.remove(deduplicationKey(oldest));
                forgotten = forgotten.with(oldest.topicPartition(), oldest.offset() + 1);
                newestForgotten =
                        Collections.max(List.of(newestForgotten, oldest.envelope().time()));
            }
        }
        notifyAll();
    }

    /**
     * Resets a partition whose topic was recreated. Its offsets restart at zero, so the events that
     * follow are new.
     */
    private void resetPartition(Partition partition) {
        all.replaceAll((_, event) ->
                event.topicPartition().equals(partition) ? event.forDeletedTopic() : event);
        read = read.without(partition);
        forgotten = forgotten.without(partition);
    }

    /**
     * Returns the key for detecting duplicates. In CloudEvents 1.0, "id" is unique together with
     * the source.
     */
    private static String deduplicationKey(ReceivedEvent event) {
        return event.envelope().source() + ' ' + event.envelope().id();
    }

    /** Returns up to {@code most} events, newest first. */
    public synchronized List<Envelope> newest(int most) {
        return all.values().stream()
                .map(ReceivedEvent::envelope)
                .sorted(Comparator.comparing(Envelope::time).reversed())
                .limit(most)
                .toList();
    }

    /**
     * The result of {@link #read}.
     *
     * @param next the position after all buffered events
     * @param incomplete whether matching events may have been evicted
     */
    public record Batch(List<Envelope> events, ReadPosition next, boolean incomplete) {}

    /**
     * Returns the events since a time, oldest first.
     *
     * @param after the position up to which events are skipped; null to skip none
     */
    public synchronized Batch read(@Nullable ReadPosition after, Instant since) {
        ReadPosition from = after == null ? ReadPosition.START : after;
        boolean evicted =
                forgotten.next().entrySet().stream()
                        .anyMatch(gone -> gone.getValue() > from.of(gone.getKey()));
        return new Batch(
                all.values().stream()
                        .filter(event -> event.offset() >= from.of(event.topicPartition()))
                        .map(ReceivedEvent::envelope)
                        .filter(event -> !event.time().isBefore(since))
                        .sorted(Comparator.comparing(Envelope::time))
                        .toList(),
                read,
                evicted && !newestForgotten.isBefore(since));
    }

    /** Starts a subscription to the events that arrive from now on. */
    public synchronized Reading subscribeFromNow() {
        return new Reading(read, count);
    }

    /** Resumes a subscription from a position that this or another gateway issued. */
    public synchronized Reading subscribeFrom(ReadPosition position) {
        return new Reading(position, 0);
    }

    /** A subscriber's cursor in the buffer. Must be used by only one thread. */
    public final class Reading {
        private ReadPosition position;
        private long last;
        private final Instant began = clock.instant();

        private Reading(ReadPosition position, long last) {
            this.position = position;
            this.last = last;
        }

        /** Returns how far the subscriber has read. */
        public ReadPosition position() {
            return position;
        }

        /**
         * Returns whether unread events were evicted, and skips past them, so that each gap is
         * reported once.
         */
        public boolean skipMissed() {
            synchronized (EventBuffer.this) {
                boolean missed = false;
                for (Map.Entry<Partition, Long> gone : forgotten.next().entrySet()) {
                    if (gone.getValue() > position.of(gone.getKey())) {
                        position = position.with(gone.getKey(), gone.getValue());
                        missed = true;
                    }
                }
                return missed;
            }
        }

        /** Returns the next event, or null if none arrives within the timeout. */
        public @Nullable Envelope next(Duration timeout) throws InterruptedException {
            long end = System.nanoTime() + timeout.toNanos();
            synchronized (EventBuffer.this) {
                while (true) {
                    Map.Entry<Long, ReceivedEvent> next = all.higherEntry(last);
                    if (next == null) {
                        long left = (end - System.nanoTime()) / 1_000_000;
                        if (left <= 0) {
                            return null;
                        }
                        EventBuffer.this.wait(left);
                        continue;
                    }
                    last = next.getKey();
                    ReceivedEvent event = next.getValue();
                    if (event.offset() < position.of(event.topicPartition())
                            && event.envelope().time().isAfter(began)) {
                        // The event is too new to have been read, so the position must be from
                        // before the topic was recreated.
                        position = position.without(event.topicPartition());
                    }
                    if (event.offset() >= position.of(event.topicPartition())) {
                        position = position.with(event.topicPartition(), event.offset() + 1);
                        return event.envelope();
                    }
                }
            }
        }
    }
}
