package io.pgbaton.operations.requests;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DeclaredBackup;
import io.pgbaton.cluster.domain.BackupRun;
import io.pgbaton.cluster.domain.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Requests backups or restore drills from a cluster's backup-scheduler. */
public final class BackupRuns {

    private static final Duration UNTIL_BEGUN = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 200;
    private static final String LIST = "pgbaton backup list";

    private final RequestClient<BackupRun> orders;

    /**
     * Creates a client for one kind of run in one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public BackupRuns(Store store, String cluster, RunKind kind, InstantSource clock) {
        this.orders =
                new RequestClient<>(
                        store,
                        cluster,
                        clock,
                        BackupKeys.run(cluster, kind),
                        kind.label(),
                        new RequestClient.HandlerInfo(
                                BackupKeys.scheduler(cluster),
                                UNTIL_BEGUN,
                                POLL_MILLIS,
                                LIST,
                                LIST,
                                "the backup-scheduler is busy with another run, or a failover or switchover is in progress",
                                "no backup-scheduler is running for this cluster, so start one"),
                        known -> !known.hasEnded(),
                        known -> underWay(cluster, kind, known),
                        ChronoUnit.FOREVER.getDuration());
    }

    private static String underWay(String cluster, RunKind kind, BackupRun known) {
        return "a %s of %s is already in progress, requested by %s at %s%s; wait for it to finish: %s"
                .formatted(
                        kind.label(),
                        cluster,
                        known.author(),
                        known.asked(),
                        known.answer() == null ? "" : " (" + known.answer() + ")",
                        LIST);
    }

    /**
     * Requests a run without waiting for it.
     *
     * @throws BackupException if the cluster file declares no backups
     * @throws RequestFailedException if another run is in progress
     */
    public BackupRun submit(String author) {
        return submit(author, false);
    }

    /**
     * Requests a run, optionally an incremental backup, without waiting for it.
     *
     * @param incremental whether the backup may contain only the changes since the last one
     * @throws BackupException if no backups are declared, or the backup tool takes only full
     *     backups
     * @throws RequestFailedException if another run is in progress
     */
    public BackupRun submit(String author, boolean incremental) {
        Backup backup = DeclaredBackup.of(orders.store(), orders.cluster()).backup();
        SiteRequests.requireActiveSite(
                orders.store(), orders.cluster(), "a backup or restore drill");
        if (incremental && backup.engine() != Backup.Engine.PGBACKREST) {
            throw new BackupException(
                    "pgbaton takes only full backups with WAL-G; omit --incremental, or use pgBackRest");
        }
        return orders.submit(
                BackupRun.request(RequestClient.newRequestId(), author, orders.now(), incremental));
    }

    /**
     * Waits without a time limit for a run to end, and returns its final state. Cancels the request
     * if no scheduler starts it in time. The run continues if the caller stops waiting.
     *
     * @param progress called once for each step of the run
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if the run does not start, or another request replaces it
     */
    public BackupRun await(BackupRun asked, Consumer<String> progress, LongConsumer sleep) {
        AtomicReference<String> told = new AtomicReference<>("");
        return orders.await(
                asked,
                run -> {
                    String doing = run.answer();
                    if (doing != null && !doing.equals(told.getAndSet(doing))) {
                        progress.accept(doing);
                    }
                },
                waiting -> waiting.cancelled("no backup-scheduler started it in time"),
                sleep);
    }
}
