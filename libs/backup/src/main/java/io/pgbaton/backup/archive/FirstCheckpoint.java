package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits for a new primary's first checkpoint, which is spread over minutes. Until it completes, the
 * control file has the timeline from before the promotion, and backup tools refuse to copy the
 * node.
 */
public final class FirstCheckpoint {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final String STATE =
            """
            select (select timeline_id from pg_control_checkpoint()) as timeline,
                   pg_has_role(current_user, 'pg_checkpoint', 'usage') as granted
            """;

    private FirstCheckpoint() {}

    /**
     * Returns once the first checkpoint has completed. Requests an immediate checkpoint if the
     * control role has that privilege, and otherwise only waits.
     *
     * @param timeline the node's current timeline
     * @param progress receives a message if waiting is necessary
     * @throws BackupException if the node does not respond, or this thread is interrupted
     */
    public static void await(
            NodeDialer dialer,
            ClusterSpec spec,
            String node,
            int timeline,
            Duration timeout,
            Consumer<String> progress) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(), PrimaryServer.login(spec), timeout)) {
            Rows state = session.query(STATE, timeout);
            if (done(state, timeline)) {
                return;
            }
            boolean granted = state.isTrue(0, "granted");
            progress.accept(
                    "waiting for the first checkpoint after the promotion of "
                            + node
                            + (granted
                                    ? ""
                                    : "; to avoid this wait, run: grant pg_checkpoint to "
                                            + spec.credentials().control().user()));
            if (granted) {
                request(dialer, spec, node, timeout);
            }
            while (!done(session.query(STATE, timeout), timeline)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new BackupException("the backup was interrupted");
                }
                Wait.sleep(POLL_INTERVAL);
            }
        } catch (NodeException e) {
            throw new BackupException("cannot query the primary: " + e.getMessage(), e);
        }
    }

    private static boolean done(Rows state, int timeline) {
        return state.integer(0, "timeline") >= timeline;
    }

    /**
     * Requests a checkpoint. A timeout is harmless, because the checkpoint continues after the
     * session ends.
     */
    private static void request(
            NodeDialer dialer, ClusterSpec spec, String node, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(), PrimaryServer.login(spec), timeout)) {
            session.query("checkpoint", timeout);
        } catch (NodeException e) {
            // The checkpoint is in progress, or will happen without this request.
        }
    }
}
