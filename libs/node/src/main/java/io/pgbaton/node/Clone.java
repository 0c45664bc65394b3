package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;

/**
 * Takes the base backup from which a node rejoins. The WAL is streamed through the node's own slot,
 * so that the slot advances and is not invalidated during a long copy.
 *
 * @param requested whether an operator asked for the clone, so that earlier failures do not prevent
 *     it
 */
record Clone(
        ClusterSpec.Node source,
        ClusterSpec spec,
        String slot,
        CloneAttempts attempts,
        boolean requested,
        PostgresTools tools) {

    /**
     * Checks that a base backup may be taken. Call this method before deleting any data.
     *
     * @throws PreparationException if too many have failed
     */
    void requireAllowed() {
        if (!requested) {
            attempts.requireOneMore();
        }
    }

    /** Takes the base backup, and returns whether it succeeded. */
    boolean into(Path directory, Volumes volumes) {
        requireAllowed();
        for (int run = 0;
                run < PostgresTools.BACKUPS && (requested || attempts.allowsOneMore());
                run++) {
            tools.requireNotStopped();
            attempts.add(1);
            // The backup's own checkpoint could invalidate a slot that starts at the previous one.
            boolean hasSlot = tools.recreateSlot(slot, false, source, spec);
            if (tools.baseBackupOnce(directory, volumes, hasSlot ? slot : null, source, spec)) {
                if (hasSlot) {
                    new CloneCatchUp(directory, slot, source, spec, tools).run();
                }
                return true;
            }
            if (!tools.acceptsReplicationRole(source, spec) || tools.isStopped()) {
                // The loss of the source, or a stop, says nothing about the next attempt.
                attempts.add(-1);
            }
        }
        tools.requireNotStopped();
        return false;
    }
}
