package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/** Determines whether this host's repository is the one into which a remote primary archives. */
public final class SharedRepository {

    /** A backup label and a partial segment begin with the name of a segment. */
    private static final String LAST_ARCHIVED =
            "select left(last_archived_wal, 24) from pg_stat_archiver";

    private SharedRepository() {}

    /**
     * Returns whether the repository has the file that the primary archived last. Only reads.
     *
     * @throws BackupException if that cannot be determined
     */
    public static boolean receivesWalOf(
            NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        String last;
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(primary).address(), PrimaryServer.login(spec), timeout)) {
            last = session.query(LAST_ARCHIVED, timeout).single();
        } catch (NodeException e) {
            throw new BackupException(
                    "cannot ask the active site what it has archived: " + e.getMessage(), e);
        }
        if (last == null) {
            throw new BackupException(primary + " has not archived any WAL yet; try again");
        }
        AtomicBoolean found = new AtomicBoolean();
        for (BackupTool repository :
                BackupTool.of(Objects.requireNonNull(spec.backup())).repositories()) {
            repository.listArchive(file -> found.compareAndSet(false, file.name().equals(last)));
        }
        return found.get();
    }
}
