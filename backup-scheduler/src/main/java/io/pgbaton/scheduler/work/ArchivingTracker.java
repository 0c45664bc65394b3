package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.archive.ArchiverState;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks WAL archiving from one database into its repository location. A cluster has one such
 * location, or one for each side during a major upgrade.
 */
final class ArchivingTracker {

    private static final Logger LOG = Logger.getLogger(ArchivingTracker.class);
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);

    private final BackupContext context;
    private final Backup backup;
    private final LongSupplier nanoTime;
    private final Function<Backup, BackupTool> tools;
    private boolean ready;
    private String blocked = "";
    private boolean healthy;
    private @Nullable Long behindSince;
    private @Nullable String cause;
    private @Nullable String problem;

    ArchivingTracker(
            BackupContext context,
            Backup backup,
            LongSupplier nanoTime,
            Function<Backup, BackupTool> tools) {
        this.context = context;
        this.backup = backup;
        this.nanoTime = nanoTime;
        this.tools = tools;
    }

    /**
     * Prepares the repository to receive WAL, unless that has already succeeded, and returns
     * whether it is prepared.
     *
     * @param follows whether this is the inactive side of a major upgrade
     */
    boolean prepare(ClusterSpec spec, String primary, boolean follows) {
        ready = ready || tryStep(() -> prepareRepository(spec, primary, follows));
        return ready;
    }

    private void prepareRepository(ClusterSpec spec, String primary, boolean follows) {
        BackupTool tool = tools.apply(backup);
        tool.check();
        PrimaryServer server =
                PrimaryServer.query(context.dialer(), spec, primary, BackupContext.TIMEOUT);
        if (follows) {
            tool.prepareForNewDatabase(server);
        } else {
            tool.prepare(server);
        }
    }

    /**
     * Runs a step that archiving depends on, and returns whether it succeeded. A failure is logged
     * unless it repeats the previous one.
     */
    boolean tryStep(Runnable work) {
        try {
            work.run();
            blocked = "";
            return true;
        } catch (BackupException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(blocked)) {
                LOG.warnf(
                        "cannot set up WAL archiving cluster=%s cause=%s", context.cluster(), why);
                blocked = why;
            }
            return false;
        }
    }

    /** Records the current state of the primary's archiver. */
    void recordArchiverState(String primary, ArchiverState state) {
        healthy = state.misconfiguration() == null && state.failedFile() == null;
        Long since = behindSince;
        if (healthy) {
            behindSince = null;
            cause = null;
            problem = null;
        } else if (since == null) {
            behindSince = nanoTime.getAsLong();
        } else if (nanoTime.getAsLong() - since > WAIT_LIMIT.toNanos()) {
            problem = why(primary, state);
        }
    }

    /** Returns whether archiving worked at the last check of the primary. */
    boolean isHealthy() {
        return healthy;
    }

    /**
     * Returns the reason why archiving has been failing, or null if it works or has failed only
     * briefly.
     */
    @Nullable String failureReason() {
        return problem;
    }

    private String why(String primary, ArchiverState state) {
        if (state.misconfiguration() != null) {
            return state.misconfiguration();
        }
        String found = cause;
        if (found == null) {
            found = cause();
            cause = found;
        }
        return "%s cannot archive %s, and retains its WAL until archiving succeeds; %s"
                .formatted(primary, state.failedFile(), found);
    }

    /**
     * Returns the likely cause of an archiving failure. Reading the repository from this host may
     * reveal it, for example an expired access key.
     */
    private String cause() {
        if (!blocked.isEmpty()) {
            return blocked;
        }
        try {
            tools.apply(backup).list();
            return "see its server log for the cause, and check whether the repository is full";
        } catch (BackupException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
