package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/**
 * Thrown when a cluster has tablespaces and so cannot be restored in place, which would require
 * moving them too.
 */
public final class TablespacesNotSupported extends BackupException {
    private static final long serialVersionUID = 1L;

    private static final String ANY =
            "select exists (select from pg_tablespace where spcname not in ('pg_default', 'pg_global'))";

    public TablespacesNotSupported() {
        super(
                "the cluster has tablespaces, which cannot be restored in place; restore a copy with"
                        + " --to, and take the data that you need from it");
    }

    /** Returns whether a node has user-defined tablespaces, or false if it does not respond. */
    public static boolean existOn(
            NodeDialer dialer, ClusterSpec spec, String node, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(), PrimaryServer.login(spec), timeout)) {
            return session.query(ANY, timeout).isTrue();
        } catch (NodeException e) {
            return false;
        }
    }
}
