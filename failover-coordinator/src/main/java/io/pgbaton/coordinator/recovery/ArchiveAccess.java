package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.util.Objects;

/**
 * Lends a standby the {@code restore_command} in its setting {@code pgbaton.catch_up_command},
 * while it needs WAL that only the archive has. A permanent one would let an unreachable repository
 * delay a failover, because a standby cannot be drained while the command runs.
 */
public record ArchiveAccess(NodeAccess access, String node) {

    private static final String OFFERED = "current_setting('pgbaton.catch_up_command', true)";

    /**
     * Returns whether the standby has a {@code restore_command}, after lending it one if it had
     * none.
     */
    boolean enable() throws NodeException {
        if (Boolean.parseBoolean(select("(current_setting('restore_command') <> '')::text"))) {
            return true;
        }
        String command = select(OFFERED);
        // The other site's decider would not take the command back.
        if (command.isEmpty() || access.spec().backup() == null || access.spec().isRemote(node)) {
            return false;
        }
        try (ControlSession control = access.openControl(node)) {
            control.set(SavedRestoreCommand.SETTING, command);
            control.reload();
        }
        return true;
    }

    /** Returns whether the standby has a lent {@code restore_command}, which is then removed. */
    public boolean disable() throws NodeException {
        if (!Boolean.parseBoolean(
                select(
                        "(nullif(current_setting('restore_command'), '') = "
                                + OFFERED
                                + ")::text"))) {
            return false;
        }
        try (ControlSession control =
                access.openControlIfFree(node)
                        .orElseThrow(() ->
                                new NodeException(
                                        NodeException.Kind.REJECTED,
                                        null,
                                        "another session holds the control lock on " + node))) {
            control.reset(SavedRestoreCommand.SETTING);
            control.reload();
        }
        return true;
    }

    private String select(String expression) throws NodeException {
        try (Session standby = access.openUnlocked(node)) {
            return Objects.requireNonNullElse(
                    standby.query("select " + expression, access.timing().step()).single(), "");
        }
    }
}
