package io.pgbaton.pools.domain;

import java.util.Set;

/**
 * The node that pgpool-II uses as its primary, as that node describes itself in a new session
 * through pgpool.
 *
 * @param recovering whether the node is a standby
 * @param timeline the timeline on which the node writes, or 0 for a standby
 * @param streaming the names of the nodes that stream from it
 * @param identified whether the node passes the target's {@link Target#check}, if there is one
 */
public record ReachedNode(
        boolean recovering, int timeline, Set<String> streaming, boolean identified) {

    public ReachedNode {
        streaming = Set.copyOf(streaming);
    }

    /** Returns a description of the node, for use in events. */
    public String describe() {
        return recovering
                ? "a standby"
                : (identified ? "a" : "an unidentified") + " primary on timeline " + timeline;
    }
}
