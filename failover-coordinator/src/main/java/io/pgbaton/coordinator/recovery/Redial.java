package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Makes a standby reconnect to its primary, because a hanging replication stream is
 * indistinguishable from a primary that commits nothing. Adds or removes a trailing space in {@code
 * primary_conninfo}: any change makes the startup process restart the walreceiver (PostgreSQL,
 * {@code StartupRereadConfig}), and this one leaves the upstream unchanged.
 *
 * <p>This also tests the standby: one that cannot store a setting could not be promoted either.
 */
public final class Redial {

    private static final Logger LOG = Logger.getLogger(Redial.class);

    private final NodeAccess access;

    public Redial(NodeAccess access) {
        this.access = access;
    }

    /**
     * Makes the standby reconnect. Returns null once it has stored and reloaded the setting, and
     * otherwise the reason for the failure.
     */
    public @Nullable String reconnect(String node) {
        try (ControlSession control = access.openControl(node)) {
            if (!control.execute("select pg_is_in_recovery()").isTrue()) {
                return "is not a standby";
            }
            String known = control.fileSetting("primary_conninfo");
            String plain = stripRedialSpace(known);
            // A standby without an upstream cannot reconnect. The write then only tests that it
            // can store a setting.
            boolean done = plain.isEmpty() || !plain.equals(known);
            control.set("primary_conninfo", done ? plain : plain + " ");
            control.reload();
            return null;
        } catch (NodeException | RuntimeException e) {
            return Failures.reason(e, LOG);
        }
    }

    /**
     * Returns a conninfo without the trailing space that a redial may have added, or an empty
     * string for null.
     */
    static String stripRedialSpace(@Nullable String conninfo) {
        return conninfo == null ? "" : conninfo.stripTrailing();
    }
}
