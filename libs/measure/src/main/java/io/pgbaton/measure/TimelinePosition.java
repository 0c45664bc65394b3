package io.pgbaton.measure;

import io.pgbaton.cluster.domain.Lsn;
import java.util.Optional;

/**
 * The WAL position at which a primary writes. A copy of a cluster, such as one restored for tests,
 * has the same system identifier and may have the same timeline, so only the LSN distinguishes it.
 *
 * @param system the system identifier
 */
record TimelinePosition(String system, int timeline, Lsn lsn) {

    /**
     * Returns why this position cannot belong to the server that was seen at the earlier position,
     * or empty if it can.
     *
     * @param node that server's name
     */
    Optional<String> mismatchWithEarlier(TimelinePosition earlier, String node) {
        if (!system.equals(earlier.system)) {
            return Optional.of(otherSystem(system, earlier, node));
        }
        if (timeline != earlier.timeline) {
            return Optional.of(
                    "it writes on timeline %d, but %s is on timeline %d"
                            .formatted(timeline, node, earlier.timeline));
        }
        return lsn.atLeast(earlier.lsn)
                ? Optional.empty()
                : Optional.of(
                        "it writes at %s, but %s had already reached %s, so it is a copy"
                                .formatted(lsn, node, earlier.lsn));
    }

    static String otherSystem(String system, TimelinePosition primary, String node) {
        return "its system identifier is %s, but that of %s is %s"
                .formatted(system, node, primary.system);
    }

    /**
     * Returns whether this position is at or past the given one, in the same cluster and on the
     * same timeline.
     */
    boolean hasReached(TimelinePosition place) {
        return system.equals(place.system) && timeline == place.timeline && lsn.atLeast(place.lsn);
    }
}
