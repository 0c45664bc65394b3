package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.PrimaryWalState;
import io.pgbaton.backup.archive.Repository;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the repository has all WAL since the newest backup, and that the WAL is intact. If
 * not, raises {@code wal-missing} and requests a backup, which gives recovery a new starting point.
 * Runs on its own thread, because it reads every segment once.
 */
final class WalGapMonitor implements Runnable {

    private static final Logger LOG = Logger.getLogger(WalGapMonitor.class);
    private static final Duration EVERY = Duration.ofMinutes(5);

    /**
     * The delay before checking again. A gap may be temporary, because segments can arrive out of
     * order.
     */
    private static final Duration AGAIN = Duration.ofSeconds(15);

    private final BackupContext context;
    private final Supplier<Optional<ClusterView>> view;

    /** The WAL files already verified as intact, by repository. */
    private final Map<String, Set<String>> sound = new HashMap<>();

    /**
     * Caches the tablespace OIDs of the newest backup, because a backup's description can be large.
     */
    private final Map<TakenBackup, Set<String>> spaces = new HashMap<>();

    private @Nullable String suspected;
    private @Nullable String told;

    WalGapMonitor(BackupContext context, Supplier<Optional<ClusterView>> view) {
        this.context = context;
        this.view = view;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            Duration pause = AGAIN;
            try {
                pause = view.get().map(this::check).orElse(AGAIN);
            } catch (BackupException e) {
                // A backup or ArchiveWatch reports the same failure.
                LOG.debugf(
                        "WAL archive gap check failed cluster=%s cause=%s", context.cluster(), e);
            } catch (RuntimeException e) {
                LOG.errorf(e, "WAL archive gap check failed cluster=%s", context.cluster());
            }
            Wait.sleep(AlertClock.toRealTime(pause));
        }
    }

    /** Checks the WAL archive for gaps once, and returns the delay until the next check. */
    Duration check(ClusterView now) {
        ClusterSpec spec = now.spec();
        if (spec == null
                || spec.backup() == null
                || now.topology() == null
                || now.lacksStablePrimary()) {
            return AGAIN;
        }
        Topology topology = now.topology().value();
        // Read what the primary has archived before listing the repository.
        PrimaryWalState sent =
                PrimaryWalState.query(
                        context.dialer(),
                        spec,
                        topology.primary(),
                        topology.timeline(),
                        BackupContext.TIMEOUT);
        String gap = null;
        for (BackupTool tool : BackupTool.of(spec.backup()).repositories()) {
            if (gap == null) {
                gap = gap(tool, Repository.read(tool, sent), sent);
            }
        }
        if (gap == null) {
            suspected = null;
            context.clear(AlertKind.WAL_MISSING);
            return EVERY;
        }
        if (!gap.equals(suspected)) {
            suspected = gap;
            return AGAIN;
        }
        context.alert(AlertKind.WAL_MISSING, gap + " until the next backup");
        if (!gap.equals(told) && requestBackup()) {
            told = gap;
            LOG.warnf(
                    "requested a backup because of a WAL archive gap cluster=%s cause=%s",
                    context.cluster(), gap);
        }
        return EVERY;
    }

    /** Returns a description of what cannot be restored and why, or null if everything can. */
    private @Nullable String gap(BackupTool tool, Repository repository, PrimaryWalState sent) {
        String place = tool.repository().isEmpty() ? "the repository" : tool.repository();
        if (repository.nothingRestorable()) {
            return "no backup in " + place + " has the WAL that it needs: nothing can be restored";
        }
        if (repository.backups().isEmpty() && lastBackupSucceeded()) {
            return "there is no backup in " + place + ": nothing can be restored";
        }
        return repository
                .firstMissingSegment()
                .map(segment -> "WAL segment " + segment + " is missing from " + place)
                .or(
                        () ->
                                firstDamagedSegment(tool, repository)
                                        .map(
                                                segment ->
                                                        "WAL segment "
                                                                + segment
                                                                + " is damaged in "
                                                                + place))
                .or(() -> newTablespace(tool, repository, sent))
                .map(what -> what + ": recovery past that point is impossible")
                .orElse(null);
    }

    /**
     * Describes a tablespace that was created after the newest backup, if there is one. A restore
     * cannot replay its creation, because that would write to the cluster's own tablespace
     * directory.
     */
    private Optional<String> newTablespace(
            BackupTool tool, Repository repository, PrimaryWalState sent) {
        if (sent.tablespaces().isEmpty() || repository.usable().isEmpty()) {
            return Optional.empty();
        }
        TakenBackup newest = repository.usable().getLast();
        Set<String> there = spaces.computeIfAbsent(newest, tool::tablespaces);
        spaces.keySet().retainAll(repository.backups());
        return sent.tablespaces().entrySet().stream()
                .filter(space -> !there.contains(space.getKey()))
                .findFirst()
                .map(
                        space ->
                                "tablespace "
                                        + space.getValue()
                                        + " was created after the newest backup");
    }

    /** Returns whether the latest backup run succeeded. */
    private boolean lastBackupSucceeded() {
        return context.store()
                .get(BackupKeys.run(context.cluster(), RunKind.BACKUP))
                .filter(run -> run.value().state() == BackupRun.State.DONE)
                .isPresent();
    }

    /**
     * Returns the first damaged WAL segment since the newest backup. A file that has been found
     * intact is not read again.
     */
    private Optional<String> firstDamagedSegment(BackupTool tool, Repository repository) {
        Map<String, String> newest = repository.segmentsSinceLastBackup();
        Set<String> known = sound.computeIfAbsent(tool.repository(), any -> new HashSet<>());
        known.retainAll(newest.values());
        for (Map.Entry<String, String> segment : newest.entrySet()) {
            if (Thread.currentThread().isInterrupted()) {
                break;
            }
            if (!known.contains(segment.getValue())) {
                if (!tool.verifySegment(segment.getValue())) {
                    return Optional.of(segment.getKey());
                }
                known.add(segment.getValue());
            }
        }
        return Optional.empty();
    }

    /**
     * Requests a backup. Returns false if another one is in progress, because that one may have
     * started before the gap.
     */
    private boolean requestBackup() {
        try {
            new EtcdOperations(context.store(), context.cluster(), context.clock())
                    .submit(
                            new OperationRequest.TakeBackup("the WAL archive has a gap", false),
                            BackupRun.SCHEDULE);
            return true;
        } catch (RequestFailedException e) {
            return false;
        }
    }
}
