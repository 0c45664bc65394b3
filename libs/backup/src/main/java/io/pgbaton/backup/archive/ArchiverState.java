package io.pgbaton.backup.archive;

import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a primary's WAL archiver.
 *
 * @param misconfiguration the setting that prevents all archiving and how to correct it, or null if
 *     archiving is configured
 * @param failedFile the WAL file of the latest archiving attempt if that attempt failed, otherwise
 *     null
 * @param command the node's {@code archive_command}
 */
public record ArchiverState(
        @Nullable String misconfiguration, @Nullable String failedFile, String command) {

    private static final String REFUSED =
            """
            select case when last_failed_time > coalesce(last_archived_time, '-infinity')
                        then last_failed_wal end as refused,
                   current_setting('archive_command') as command
              from pg_stat_archiver
            """;

    /**
     * Queries a node's archiver. Returns empty if the node does not respond, which other components
     * report.
     *
     * @param spec a cluster with backups configured
     * @param restart the instruction for restarting the node, included in messages
     */
    public static Optional<ArchiverState> query(
            NodeDialer dialer, ClusterSpec spec, String node, String restart, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(), PrimaryServer.login(spec), timeout)) {
            Rows archiver = session.query(REFUSED, timeout);
            return Optional.of(
                    new ArchiverState(
                            ArchivingRequirements.archivingBlocker(
                                    session, spec, node, restart, timeout),
                            archiver.get(0, "refused"),
                            archiver.text(0, "command")));
        } catch (NodeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a copy of this state with a reason why the WAL that the node archives is unusable.
     */
    public ArchiverState withBlocker(String why) {
        return new ArchiverState(why, failedFile, command);
    }
}
