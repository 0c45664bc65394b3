package io.pgbaton.cluster.spec;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that is closest to a misspelled one, for "did you mean" suggestions. */
public final class NearestName {

    private NearestName() {}

    /** Returns the closest known name; empty if none is close enough to suggest. */
    public static Optional<String> to(String written, Collection<String> known) {
        int tolerated = Math.max(2, written.length() / 3);
        return known.stream()
                // Filter cheaply first: the edit distance is at least the difference in length.
                .filter(k -> Math.abs(written.length() - k.length()) <= tolerated)
                .min(
                        Comparator.comparingInt((String k) -> distance(written, k))
                                .thenComparing(k -> k))
                .filter(k -> distance(written, k) <= Math.min(tolerated, k.length() - 1));
    }

    /**
     * Returns the case-insensitive edit distance: the number of characters to insert, delete or
     * replace.
     */
    private static int distance(String a, String b) {
        String left = a.toLowerCase(Locale.ROOT);
        String right = b.toLowerCase(Locale.ROOT);
        int[] previous = new int[right.length() + 1];
        for (int j = 0; j <= right.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= left.length(); i++) {
            int[] row = new int[right.length() + 1];
            row[0] = i;
            for (int j = 1; j <= right.length(); j++) {
                int changed = previous[j - 1] + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, Math.min(previous[j], row[j - 1]) + 1);
            }
            previous = row;
        }
        return previous[right.length()];
    }
}
