package io.pgbaton.scheduler.work;

import io.pgbaton.backup.archive.ArchiverState;
import io.pgbaton.backup.archive.ArchivingRequirements;
import io.pgbaton.backup.archive.InactiveSideArchiving;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Monitors WAL archiving on the primary. Prepares the repository first, then raises {@code
 * archive-behind} if archiving has been disabled or failing for some time.
 *
 * <p>During a major upgrade it also monitors the inactive side, and grants that side permission to
 * archive. Runs on its own thread, because a backup can take hours.
 */
final class ArchiveWatch implements Runnable {

    private static final Logger LOG = Logger.getLogger(ArchiveWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The longest interval between checks, each of which is a login, while nothing changes. */
    private static final Duration ROUTINE_INTERVAL = Duration.ofMinutes(1);

    /**
     * The upgrade states in which the inactive side exists and is expected to receive all changes.
     */
    private static final Set<State> FOLLOWS =
            EnumSet.of(State.FOLLOWING, State.ASKED, State.EXCHANGED);

    private final BackupContext context;
    private final Supplier<Optional<ClusterView>> view;
    private final Function<Backup, ArchivingTracker> begin;
    private final Map<Backup, ArchivingTracker> sides = new HashMap<>();
    private final LongSupplier nanoTime;
    private final Backoff pauses = new Backoff(INTERVAL, ROUTINE_INTERVAL);
    private long checkedRevision = -1;
    private long dueAt;

    /**
     * Creates the monitor.
     *
     * @param nanoTime a monotonic clock
     * @param tools creates the backup tool that reads a repository from this host
     */
    ArchiveWatch(
            BackupContext context,
            Supplier<Optional<ClusterView>> view,
            LongSupplier nanoTime,
            Function<Backup, BackupTool> tools) {
        this.context = context;
        this.view = view;
        this.nanoTime = nanoTime;
        this.begin = backup -> new ArchivingTracker(context, backup, nanoTime, tools);
    }

    @Override
    public void run() {
        Wait.repeat(
                INTERVAL,
                () -> {
                    try {
                        view.get().ifPresent(this::checkIfDue);
                    } catch (RuntimeException e) {
                        LOG.errorf(e, "WAL archiving check failed cluster=%s", context.cluster());
                    }
                });
    }

    /**
     * Checks archiving if the cluster has changed, and otherwise at growing intervals. During a
     * major upgrade the interval does not grow, because the inactive side waits for its permit.
     */
    void checkIfDue(ClusterView now) {
        Versioned<MajorUpgrade> upgrade = now.majorUpgrade();
        if (now.revision() != checkedRevision || (upgrade != null && !upgrade.value().hasEnded())) {
            pauses.reset();
        } else if (nanoTime.getAsLong() - dueAt < 0) {
            return;
        }
        checkedRevision = now.revision();
        check(now);
        boolean healthy = sides.values().stream().allMatch(ArchivingTracker::isHealthy);
        // WAL piles up until a repository can be prepared, so that is retried twice as often.
        dueAt = nanoTime.getAsLong() + pauses.next().dividedBy(healthy ? 1 : 2).toNanos();
    }

    /** Checks archiving once, for the given cluster state. */
    void check(ClusterView now) {
        if (now.hasRemotePrimary()) {
            // Only the active site archives and takes backups, so nothing here could resolve these.
            sides.clear();
            List.of(
                            AlertKind.ARCHIVE_BEHIND,
                            AlertKind.BACKUP_FAILED,
                            AlertKind.WAL_CHECK_FAILED,
                            AlertKind.WAL_MISSING)
                    .forEach(context::clear);
            return;
        }
        ClusterSpec spec = now.spec();
        Backup backup = spec == null ? null : spec.backup();
        if (spec == null || backup == null || now.topology() == null || now.lacksStablePrimary()) {
            return;
        }
        MajorUpgrade upgrade = now.majorUpgrade() == null ? null : now.majorUpgrade().value();
        ClusterSpec other =
                upgrade != null && FOLLOWS.contains(upgrade.state())
                        ? ClusterSpecReader.readStored(upgrade.file())
                        : null;
        Backup follows = other == null ? null : other.backup();
        sides.keySet().removeIf(known -> !known.equals(backup) && !known.equals(follows));
        String primary = now.topology().value().primary();
        Optional<ArchiverState> state = serving(spec, backup, primary);
        if (upgrade != null && other != null && follows != null && state.isPresent()) {
            checkInactiveSide(other, follows, upgrade.first(), primary, state.get().command());
        }
        updateAlert();
    }

    private Optional<ArchiverState> serving(ClusterSpec spec, Backup backup, String primary) {
        ArchivingTracker side = sides.computeIfAbsent(backup, begin);
        side.prepare(spec, primary, false);
        Optional<ArchiverState> state = ask(spec, primary, ArchivingRequirements.RESTART);
        state.ifPresent(known -> side.recordArchiverState(primary, known));
        return state;
    }

    /**
     * Checks archiving on the inactive side of a major upgrade, and permits that side to archive.
     *
     * @param taken the {@code archive_command} of the active side, which this side must not share
     */
    private void checkInactiveSide(
            ClusterSpec spec, Backup backup, String primary, String serving, String taken) {
        Optional<ArchiverState> state = ask(spec, primary, "restart PostgreSQL on that host");
        if (state.isEmpty()) {
            return;
        }
        ArchivingTracker side = sides.computeIfAbsent(backup, begin);
        if (state.get().misconfiguration() == null && state.get().command().equals(taken)) {
            side.recordArchiverState(
                    primary,
                    state.get()
                            .withBlocker(
                                    "archive_command on %s is the same as on %s; change it to archive to a separate location: %s"
                                            .formatted(
                                                    primary, serving, repositoryOption(backup))));
            return;
        }
        if (side.prepare(spec, primary, true)) {
            side.tryStep(() ->
                    InactiveSideArchiving.permitArchiving(
                            context.dialer(), spec, primary, BackupContext.TIMEOUT));
        }
        side.recordArchiverState(primary, state.get());
    }

    private static String repositoryOption(Backup backup) {
        return switch (backup.engine()) {
            case PGBACKREST -> "--stanza=" + backup.stanza();
            case WAL_G -> "--config " + backup.repository();
        };
    }

    private Optional<ArchiverState> ask(ClusterSpec spec, String node, String restart) {
        return ArchiverState.query(context.dialer(), spec, node, restart, BackupContext.TIMEOUT);
    }

    private void updateAlert() {
        List<String> problems =
                sides.values().stream()
                        .map(ArchivingTracker::failureReason)
                        .filter(Objects::nonNull)
                        .sorted()
                        .toList();
        if (!problems.isEmpty()) {
            context.alert(AlertKind.ARCHIVE_BEHIND, String.join("; ", problems));
        } else if (sides.values().stream().allMatch(ArchivingTracker::isHealthy)) {
            context.clear(AlertKind.ARCHIVE_BEHIND);
        }
    }
}
