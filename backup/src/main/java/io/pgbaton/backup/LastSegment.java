package io.pgbaton.backup;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;

/**
 * Has a living primary archive the segment that it is writing, so that a restore can lead to what
 * was committed just now.
 */
public final class LastSegment {

    private LastSegment() {}

    /**
     * Returns once it is in the repository, or the archiver has stalled.
     *
     * @return whether it is; where not, a restore ends with an earlier one
     */
    public static boolean send(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        ClusterSpec.Node node = spec.nodeOrThrow(primary);
        try (Session session = dialer.connect(node.address(), PrimaryServer.login(spec), timeout)) {
            // A commit first: where nothing was written there is no switch, and no segment to send.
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
