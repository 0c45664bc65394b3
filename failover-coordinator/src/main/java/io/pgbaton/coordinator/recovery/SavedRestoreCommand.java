package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Clears a standby's {@code restore_command} in recovery step 3, and restores it in step 8. In
 * between, the command is saved on the node itself as {@code pgbaton.restore_command}. It therefore
 * survives a crash of the decider, whichever coordinator takes over and whether or not a journal is
 * open.
 */
final class SavedRestoreCommand {

    private static final Logger LOG = Logger.getLogger(SavedRestoreCommand.class);

    /** The name of the setting that is cleared. */
    static final String SETTING = "restore_command";

    /** The name of the setting in which the {@code restore_command} is saved. */
    static final String KEPT = "pgbaton.restore_command";

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private SavedRestoreCommand() {}

    /**
     * Saves and then clears {@code restore_command}, without reloading the configuration.
     *
     * @param command the value in the node's configuration files, read in this session, or null if
     *     there is none
     */
    static void saveAndClear(ControlSession control, @Nullable String command)
            throws NodeException {
        if (command == null) {
            return;
        }
        try {
            control.set(KEPT, command);
        } catch (NodeException e) {
            if (!INSUFFICIENT_PRIVILEGE.equals(e.sqlState())) {
                throw e;
            }
            // The grants of earlier versions do not allow this setting. Continue anyway: the
            // failover matters more than the saved command.
            LOG.warnf(
                    "failed to save restore_command on the node before clearing it node=%s cause=%s",
                    control.address().node(), e.getMessage());
        }
        control.set(SETTING, "");
    }

    /**
     * Restores {@code restore_command}, without reloading the configuration.
     *
     * @param kept the value saved in the node's configuration files, read in this session, or null
     * @param known the previous value from another source, used if none is saved on the node
     */
    static void restore(ControlSession control, @Nullable String kept, @Nullable String known)
            throws NodeException {
        String command = kept == null ? known : kept;
        if (command != null) {
            control.set(SETTING, command);
        }
        if (kept != null) {
            control.reset(KEPT);
        }
    }
}
