package io.pgbaton.backup.restore;

import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the primary's archiver to reach a WAL file, for as long as the archiver makes progress.
 * A new primary starts to archive some seconds after a failover, and may have a backlog then.
 */
public final class ArchiverWait implements Restore.Archiver {

    /** The wait ends when the archiver has not archived any file for this long. */
    static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String HISTORY = ".history";
    private static final String STATE =
            "select archived_count, last_archived_wal from pg_stat_archiver";

    private final NodeDialer dialer;
    private final ClusterSpec spec;
    private final String primary;
    private final Duration timeout;
    private final LongSupplier nanoTime;

    /**
     * Creates a wait on the given primary's archiver.
     *
     * @param timeout the timeout for each response from the primary
     */
    public ArchiverWait(NodeDialer dialer, ClusterSpec spec, String primary, Duration timeout) {
        this(dialer, spec, primary, timeout, System::nanoTime);
    }

    ArchiverWait(
            NodeDialer dialer,
            ClusterSpec spec,
            String primary,
            Duration timeout,
            LongSupplier nanoTime) {
        this.dialer = dialer;
        this.spec = spec;
        this.primary = primary;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    @Override
    public boolean await(String file, BooleanSupplier arrived) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(primary).address(), PrimaryServer.login(spec), timeout)) {
            String archived = "";
            long progressed = nanoTime.getAsLong();
            while (!Thread.currentThread().isInterrupted()) {
                Rows state = session.query(STATE, timeout);
                String count = state.text(0, "archived_count");
                if (!count.equals(archived)) {
                    if (reached(state.get(0, "last_archived_wal"), file)
                            || arrived.getAsBoolean()) {
                        return true;
                    }
                    archived = count;
                    progressed = nanoTime.getAsLong();
                } else if (nanoTime.getAsLong() - progressed > PROGRESS_TIMEOUT.toNanos()) {
                    return false;
                }
                Wait.sleep(POLL_INTERVAL);
            }
            return false;
        } catch (NodeException e) {
            return false;
        }
    }

    /**
     * PostgreSQL archives history files first, and all other files in the byte order of their names
     * (pgarch.c, ready_file_comparator). So an archived history file says nothing about segments.
     */
    private static boolean reached(@Nullable String last, String file) {
        return last != null
                && last.compareTo(file) >= 0
                && (file.endsWith(HISTORY) || !last.endsWith(HISTORY));
    }
}
