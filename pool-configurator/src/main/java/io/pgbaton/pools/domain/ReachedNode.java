package io.pgbaton.pools.domain;

import java.util.Set;

/**
 * What a new session through a pgpool reaches: the node that it writes to, in that node's own
 * words.
 *
 * @param recovering whether it is a standby
 * @param timeline that it writes on; 0 for a standby
 * @param streaming the nodes that stream from it, by name
 * @param identified whether it meets the target's {@link Target#check}, if there is one
 */
public record ReachedNode(
        boolean recovering, int timeline, Set<String> streaming, boolean identified) {

    public ReachedNode {
        streaming = Set.copyOf(streaming);
    }

    /** In words, for events. */
    public String told() {
        return recovering
                ? "a standby"
                : (identified ? "a" : "an unidentified") + " primary on timeline " + timeline;
    }
}
