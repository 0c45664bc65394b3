package io.pgbaton.cluster.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The content of a timeline history file, as returned by {@code TIMELINE_HISTORY}: the LSN at which
 * each ancestor timeline ended.
 *
 * @param timeline the timeline that this history belongs to; timeline 1 has no switches
 * @param switches the timeline switches, in WAL order
 */
public record TimelineHistory(int timeline, List<Switch> switches) {

    /** The LSN at which a timeline ended and the next one began. */
    public record Switch(int timeline, Lsn at) {}

    public TimelineHistory {
        switches = List.copyOf(switches);
    }

    /**
     * Parses a timeline history file. Each line is {@code <timeline> <tab> <LSN> <tab> <reason>},
     * or a comment that starts with {@code #}.
     *
     * @throws IllegalArgumentException for any other line
     */
    public static TimelineHistory parse(int timeline, String text) {
        List<Switch> switches = new ArrayList<>();
        for (String line : text.split("\n")) {
            String entry = line.strip();
            if (entry.isEmpty() || entry.startsWith("#")) {
                continue;
            }
            String[] parts = entry.split("\\s+", 3);
            if (parts.length < 2) {
                throw new IllegalArgumentException("invalid line in timeline history: " + line);
            }
            switches.add(new Switch(Integer.parseInt(parts[0]), Lsn.parse(parts[1])));
        }
        return new TimelineHistory(timeline, switches);
    }

    /**
     * Returns the LSN at which this history switched away from the given timeline; empty if it did
     * not.
     */
    public Optional<Lsn> switchPoint(int ancestor) {
        return switches.stream().filter(s -> s.timeline() == ancestor).map(Switch::at).findFirst();
    }

    /**
     * Returns whether WAL that ends at the given timeline and LSN is a prefix of this history,
     * <em>judging by the numbers only</em>. Two nodes can each create a timeline with the same
     * number [V11], so the numbers alone never prove that they share a history (I13).
     */
    public boolean includesPosition(int ancestor, Lsn end) {
        if (ancestor == timeline) {
            return true;
        }
        return switchPoint(ancestor).map(at -> at.atLeast(end)).orElse(false);
    }
}
