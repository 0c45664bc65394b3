package io.pgbaton.node;

import io.pgbaton.cluster.domain.RemovalMarker;
import java.nio.file.Path;
import java.util.Optional;

/** Decides from a data directory alone whether {@code pgbaton cluster remove} has released it. */
final class ReleasedData {

    private ReleasedData() {}

    /**
     * Returns whether the node may start without etcd; false if it has no valid marker.
     *
     * @throws PreparationException if the cluster was removed, and the node would be a second
     *     primary
     */
    static boolean mayStart(DataDirectory directory, String node) {
        if (directory.empty() || directory.wasInterrupted()) {
            return false;
        }
        Path data = directory.data();
        Optional<RemovalMarker> marker =
                RemovalMarker.ifValid(
                        DataFiles.readAutoConf(data).get(RemovalMarker.SETTING),
                        directory.promise());
        if (marker.isEmpty()) {
            return false;
        }
        if (directory.isStandby()
                || (marker.get().namesAsPrimary(node)
                        && directory.hasSlotsOf(marker.get().promise().epoch()))) {
            return true;
        }
        throw new PreparationException(
                "%s has no standby.signal, and is not the data directory of the primary of this removed cluster, so %s could become a second primary; make it a standby, or see \"Removing a cluster\" in docs/operate/nodes.md"
                        .formatted(data, node));
    }
}
