package io.pgbaton.cluster.domain;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The record on a node that its cluster was removed from pgbaton, which lets the node start without
 * etcd. The marker is valid only together with the promise that it names. An adoption raises the
 * promise, and so cancels the marker
 * (docs/design/decisions/0134-a-removal-is-recorded-on-the-nodes.md).
 *
 * @param node the node on which the marker was written; a base backup copies it to other nodes
 * @param primary whether that node was the primary
 * @param promise that node's promise when the marker was written
 */
public record RemovalMarker(String node, boolean primary, Promise promise) {

    /** The name of the PostgreSQL setting that holds the marker. */
    public static final String SETTING = "pgbaton.removed";

    /**
     * Parses the setting. Returns empty if it is absent, malformed, or names another promise.
     *
     * @param promised the node's current promise
     */
    public static Optional<RemovalMarker> ifValid(@Nullable String setting, Promise promised) {
        if (setting == null) {
            return Optional.empty();
        }
        String[] arguments = setting.split(" ", -1);
        RemovalMarker marker =
                new RemovalMarker(
                        arguments[0],
                        arguments.length > 1 && arguments[1].equals("primary"),
                        promised);
        return Optional.of(marker).filter(valid -> valid.setting().equals(setting));
    }

    /** Returns whether the marker was written on the named node while it was the primary. */
    public boolean namesAsPrimary(String name) {
        return primary && node.equals(name);
    }

    /** Returns the value of the setting, for example {@code pg1 primary 3_412}. */
    public String setting() {
        return node + (primary ? " primary " : " standby ") + promise;
    }
}
