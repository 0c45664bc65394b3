package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.backup.archive.ArchivedWal;
import io.pgbaton.backup.archive.PrimaryWalState;
import io.pgbaton.backup.archive.Repository;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the repository has all WAL since the newest backup, and that the WAL is intact. If
 * not, raises {@code wal-missing} and requests a backup, which gives recovery a new starting point.
 * Raises {@code wal-check-failed} if it cannot check. Runs on its own thread, because it reads
 * every segment once.
 */
final class WalGapMonitor implements Runnable {

    private static final Logger LOG = Logger.getLogger(WalGapMonitor.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    /**
     * The delay before checking again. A gap may be temporary, because segments can arrive out of
     * order.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

    /** A check that keeps failing for this long raises an alert. */
    private static final Duration FAILURE_ALERT_DELAY = Duration.ofMinutes(5);

    /**
     * The pause after a listing is at least this many times as long, so that a large archive is not
     * listed continuously.
     */
    private static final int LISTING_FACTOR = 4;

    private final BackupContext context;
    private final Supplier<Optional<ClusterView>> view;
    private final Function<Backup, BackupTool> tools;
    private final Predicate<Duration> sleep;

    /** The verifier of each repository. A repository at a new location gets a new one. */
    private final Map<List<Object>, WalVerifier> verifiers = new HashMap<>();

    /**
     * Caches the tablespace OIDs of the newest backup, because a backup's description can be large.
     */
    private final Map<TakenBackup, Set<String>> spaces = new HashMap<>();

    private @Nullable String suspected;
    private @Nullable String reported;

    private @Nullable Instant failingSince;

    /** The delay until the next check, if the current one finds nothing wrong. */
    private Duration pause = INTERVAL;

    WalGapMonitor(BackupContext context, Supplier<Optional<ClusterView>> view) {
        this(context, view, BackupTool::of, Wait::sleep);
    }

    WalGapMonitor(
            BackupContext context,
            Supplier<Optional<ClusterView>> view,
            Function<Backup, BackupTool> tools,
            Predicate<Duration> sleep) {
        this.context = context;
        this.view = view;
        this.tools = tools;
        this.sleep = sleep;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            Duration next = RETRY_INTERVAL;
            try {
                next = view.get().map(this::check).orElse(RETRY_INTERVAL);
            } catch (BackupException e) {
                // Other alerts report a primary that does not respond.
                LOG.debugf("WAL archive check postponed cluster=%s cause=%s", context.cluster(), e);
            } catch (RuntimeException e) {
                LOG.errorf(e, "WAL archive check failed cluster=%s", context.cluster());
            }
            Wait.sleep(AlertClock.toRealTime(next));
        }
    }

    /** Checks the WAL archive for gaps once, and returns the delay until the next check. */
    Duration check(ClusterView now) {
        ClusterSpec spec = now.spec();
        if (spec == null
                || spec.backup() == null
                || now.topology() == null
                || now.lacksStablePrimary()) {
            return RETRY_INTERVAL;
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
        pause = INTERVAL;
        try {
            for (BackupTool tool : tools.apply(spec.backup()).repositories()) {
                if (gap == null) {
                    gap = gap(tool, verifier(spec.backup(), tool), sent);
                }
            }
        } catch (BackupException e) {
            return failed(e);
        }
        failingSince = null;
        context.clear(AlertKind.WAL_CHECK_FAILED);
        if (gap == null) {
            suspected = null;
            context.clear(AlertKind.WAL_MISSING);
            return pause;
        }
        if (!gap.equals(suspected)) {
            suspected = gap;
            return RETRY_INTERVAL;
        }
        context.alert(AlertKind.WAL_MISSING, gap + " until the next backup");
        if (!gap.equals(reported) && requestBackup()) {
            reported = gap;
            LOG.warnf(
                    "requested a backup because of a WAL archive gap cluster=%s cause=%s",
                    context.cluster(), gap);
        }
        return INTERVAL;
    }

    private Duration failed(BackupException e) {
        if (Thread.currentThread().isInterrupted()) {
            return RETRY_INTERVAL;
        }
        Instant now = context.clock().instant();
        if (failingSince == null) {
            failingSince = now;
            LOG.warnf(
                    "WAL archive check failed cluster=%s cause=%s",
                    context.cluster(), e.getMessage());
        }
        if (Duration.between(failingSince, now)
                        .compareTo(AlertClock.toRealTime(FAILURE_ALERT_DELAY))
                < 0) {
            return RETRY_INTERVAL;
        }
        context.alert(
                AlertKind.WAL_CHECK_FAILED, "the WAL archive cannot be checked: " + e.getMessage());
        return INTERVAL;
    }

    private WalVerifier verifier(Backup backup, BackupTool tool) {
        return verifiers.computeIfAbsent(
                List.of(backup.repository(), backup.stanza(), tool.repository()),
                _ -> new WalVerifier(context.walCheckRate(), context.clock(), sleep));
    }

    /** Returns a description of what cannot be restored and why, or null if everything can. */
    private @Nullable String gap(BackupTool tool, WalVerifier verifier, PrimaryWalState sent) {
        Instant began = context.clock().instant();
        List<TakenBackup> backups = tool.list();
        WalVerifier.Batch unread =
                verifier.batch(
                        sent.segmentNames(), Repository.startOfRecovery(backups, sent.history()));
        ArchiveListing archive = new ArchiveListing();
        tool.listArchive(file -> {
            archive.add(file);
            unread.offer(file);
        });
        Duration listing = Duration.between(began, context.clock().instant());
        // Reading a full batch is a pause between two listings, too.
        pause =
                unread.overflowed()
                        ? Duration.ZERO
                        : Collections.max(List.of(pause, listing.multipliedBy(LISTING_FACTOR)));
        Repository repository =
                new Repository(backups, ArchivedWal.of(archive, sent.segmentNames()), sent.sent());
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
                .or(() ->
                        unread.firstDamaged(tool)
                                .map(segment ->
                                        "WAL segment " + segment + " is damaged in " + place))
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
                .map(space ->
                        "tablespace " + space.getValue() + " was created after the newest backup");
    }

    /** Returns whether the latest backup run succeeded. */
    private boolean lastBackupSucceeded() {
        return context.store()
                .get(BackupKeys.run(context.cluster(), RunKind.BACKUP))
                .filter(run -> run.value().state() == BackupRun.State.DONE)
                .isPresent();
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
