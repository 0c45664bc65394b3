package io.pgbaton.operations.orders;

import io.pgbaton.backup.BackupTrouble;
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

/** Asks a cluster's scheduler for backups, or drills. */
public final class BackupRuns {

    private static final Duration UNTIL_BEGUN = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 200;
    private static final String LIST = "pgbaton backup list";

    private final OrderClient<BackupRun> orders;

    /**
     * @param clock stamps what is asked for
     */
    public BackupRuns(Store store, String cluster, RunKind kind, InstantSource clock) {
        this.orders =
                new OrderClient<>(
                        store,
                        cluster,
                        clock,
                        BackupKeys.run(cluster, kind),
                        kind.word(),
                        new OrderClient.Server(
                                BackupKeys.scheduler(cluster),
                                UNTIL_BEGUN,
                                POLL_MILLIS,
                                LIST,
                                LIST,
                                "its scheduler is busy with another run, or the write role moves",
                                "no backup-scheduler looks after it, start one"),
                        known -> !known.over(),
                        known -> underWay(cluster, kind, known),
                        ChronoUnit.FOREVER.getDuration());
    }

    private static String underWay(String cluster, RunKind kind, BackupRun known) {
        return "a %s of %s is under way, asked for by %s at %s%s; wait for its end: %s"
                .formatted(
                        kind.word(),
                        cluster,
                        known.author(),
                        known.asked(),
                        known.answer() == null ? "" : " (" + known.answer() + ")",
                        LIST);
    }

    /**
     * Asks for one, and does not wait for it.
     *
     * @throws BackupTrouble where the cluster file declares no backups
     * @throws OrderTrouble when another one is under way
     */
    public BackupRun ask(String author) {
        return ask(author, false);
    }

    /**
     * Asks for one, which may be incremental, and does not wait for it.
     *
     * @param incremental whether a backup may have only what is new since the last one
     * @throws BackupTrouble where no backups are declared, or their tool takes full ones only
     * @throws OrderTrouble when another one is under way
     */
    public BackupRun ask(String author, boolean incremental) {
        Backup backup = DeclaredBackup.of(orders.store(), orders.cluster()).backup();
        SiteOrders.refuseWhileFollowing(orders.store(), orders.cluster(), "a backup or a drill");
        if (incremental && backup.engine() != Backup.Engine.PGBACKREST) {
            throw new BackupTrouble(
                    "WAL-G takes full backups only here; leave out --incremental, or use pgBackRest");
        }
        return orders.ask(BackupRun.ask(OrderClient.id(), author, orders.now(), incremental));
    }

    /**
     * The run at its end, however long that takes; taken back where nobody begins it. Who stops
     * waiting does not stop the run.
     *
     * @param progress told of each thing that it does, once
     * @param sleep waits for so many milliseconds
     * @throws OrderTrouble when nobody begins it, or another took its place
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
                waiting -> waiting.cancelled("nobody began it in time"),
                sleep);
    }
}
