package io.pgbaton.gateway.events;

import io.pgbaton.events.Topic;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A subscriber's position in the event stream: the next offset of every partition, because topics
 * have no common order. Any gateway can resume from it.
 *
 * @param next the next offset by partition; an absent partition has not been read at all
 */
public record ReadPosition(SortedMap<Partition, Long> next) {

    /** The position before the first event. */
    static final ReadPosition START = new ReadPosition(new TreeMap<>());

    private static final Pattern PART = Pattern.compile("([a-z]+)-([0-9]{1,6}):([0-9]{1,18})");

    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static ReadPosition parse(String text) {
        TreeMap<Partition, Long> next = new TreeMap<>();
        for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Matcher found = PART.matcher(part);
            if (!found.matches()) {
                throw new IllegalArgumentException("not a valid event ID for this stream");
            }
            Topic topic = Topic.valueOf(found.group(1).toUpperCase(Locale.ROOT));
            next.put(
                    new Partition(topic, Integer.parseInt(found.group(2))),
                    Long.parseLong(found.group(3)));
        }
        return new ReadPosition(next);
    }

    long of(Partition partition) {
        return next.getOrDefault(partition, 0L);
    }

    /** Returns a copy in which the partition's next offset is at least {@code offset}. */
    ReadPosition with(Partition partition, long offset) {
        TreeMap<Partition, Long> moved = new TreeMap<>(next);
        moved.merge(partition, offset, Math::max);
        return new ReadPosition(moved);
    }

    /** Returns a copy in which the partition is unread. */
    ReadPosition without(Partition partition) {
        TreeMap<Partition, Long> rest = new TreeMap<>(next);
        rest.remove(partition);
        return new ReadPosition(rest);
    }

    @Override
    public String toString() {
        return next.entrySet().stream()
                .map(at ->
                        at.getKey().topic().name().toLowerCase(Locale.ROOT)
                                + "-"
                                + at.getKey().partition()
                                + ":"
                                + at.getValue())
                .collect(Collectors.joining(","));
    }
}
