package io.pgbaton.measure;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The acceptable impact of a switchover on clients, also used as JSON output. A lost write is never
 * acceptable.
 *
 * @param maxGapMillis the longest acceptable gap between commits; null to accept any gap that ends
 * @param maxFailed the acceptable number of failed statements
 */
public record Limits(@Nullable Long maxGapMillis, int maxFailed) {

    /**
     * Returns a message for each limit that was exceeded or could not be verified, most severe
     * first.
     */
    List<String> violations(ClientFigures seen) {
        List<String> found = new ArrayList<>();
        Integer lost = seen.lost();
        if (lost == null) {
            found.add("could not verify whether any writes were lost");
        } else if (lost > 0) {
            found.add(
                    lost
                            + (lost == 1 ? " acknowledged write was" : " acknowledged writes were")
                            + " lost");
        }
        Long gap = seen.gapMillis();
        if (gap == null) {
            found.add(
                    "not all writers could commit again: the gap between commits is at least %s ms"
                            .formatted(seen.gapAtLeastMillis()));
        } else if (maxGapMillis != null && gap > maxGapMillis) {
            found.add(
                    "the longest gap between commits was %s ms, the limit is %s ms"
                            .formatted(gap, maxGapMillis));
        }
        if (seen.failed() > maxFailed) {
            found.add(
                    "%s statement%s failed, the limit is %s"
                            .formatted(seen.failed(), seen.failed() == 1 ? "" : "s", maxFailed));
        }
        return found;
    }
}
