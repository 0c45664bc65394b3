package io.pgbaton.backup.restore;

import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/**
 * Makes a running primary archive its current WAL segment, so that a restore can include the latest
 * commits.
 */
public final class LastSegment {

    private LastSegment() {}

    /**
     * Switches to a new WAL segment, and waits until the previous one is archived or the archiver
     * stalls.
     *
     * @return whether the segment was archived; if not, a restore ends at an earlier segment
     */
    public static boolean archive(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        ClusterSpec.Node node = spec.nodeOrThrow(primary);
        try (Session session = dialer.connect(node.address(), PrimaryServer.login(spec), timeout)) {
            // Commit something first: without new WAL, pg_switch_wal() does nothing and no segment
            // is archived.
            String segment =
                    session.query(
                                    "select pg_walfile_name(pg_logical_emit_message(true, 'pgbaton', ''))",
                                    timeout)
                            .single();
            session.query("select pg_switch_wal()", timeout);
            return new ArchiverWait(dialer, spec, primary, timeout)
                    .await(String.valueOf(segment), () -> false);
        } catch (NodeException e) {
            return false;
        }
    }
}
