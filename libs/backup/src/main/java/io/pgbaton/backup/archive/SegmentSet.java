package io.pgbaton.backup.archive;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A set of WAL segment names that needs about half a megabyte for a million consecutive segments.
 */
public final class SegmentSet {

    private static final int PREFIX = 16;
    private static final int LENGTH = 24;

    /** The last part of a name is below this number, because a segment has at least 1 MB. */
    private static final int MAX_PER_PREFIX = 4096;

    /** The last parts of the names, by their first 16 digits. */
    private final NavigableMap<String, BitSet> byPrefix = new TreeMap<>();

    /** Adds a name, unless PostgreSQL cannot have generated it. */
    public void add(String segment) {
        int low = low(segment);
        if (low >= 0 && low < MAX_PER_PREFIX) {
            byPrefix.computeIfAbsent(segment.substring(0, PREFIX), _ -> new BitSet()).set(low);
        }
    }

    /** Returns whether the set has a name. */
    public boolean contains(String segment) {
        BitSet lows = byPrefix.get(segment.substring(0, PREFIX));
        return lows != null && low(segment) >= 0 && lows.get(low(segment));
    }

    /** Returns the greatest name that does not sort after the given one. */
    Optional<String> floor(String segment) {
        String prefix = segment.substring(0, PREFIX);
        for (Map.Entry<String, BitSet> entry :
                byPrefix.headMap(prefix, true).descendingMap().entrySet()) {
            int low =
                    entry.getValue()
                            .previousSetBit(
                                    entry.getKey().equals(prefix) ? low(segment) : MAX_PER_PREFIX);
            if (low >= 0) {
                return Optional.of("%s%08X".formatted(entry.getKey(), low));
            }
        }
        return Optional.empty();
    }

    /** Frees the memory of names that sort well before the given one. Some of them may remain. */
    public void forgetBefore(String segment) {
        byPrefix.headMap(segment.substring(0, PREFIX)).clear();
    }

    private static int low(String segment) {
        return HexFormat.fromHexDigits(segment, PREFIX, LENGTH);
    }
}
