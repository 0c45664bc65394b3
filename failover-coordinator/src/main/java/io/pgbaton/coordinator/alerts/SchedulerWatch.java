package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Raises the alert {@code no-backup-scheduler} while the cluster file declares backups and no
 * backup-scheduler is active. A scheduler that is not running cannot report that itself. Checks
 * must not run concurrently.
 */
public final class SchedulerWatch {

    /**
     * The delay before the alert fires, which allows for the schedulers' restart during an upgrade.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Store store;
    private final RecoveryContext context;
    private final Timers timers;
    private final Alert alert;

    /**
     * @param nanoTime a monotonic clock
     */
    public SchedulerWatch(Store store, RecoveryContext context, LongSupplier nanoTime) {
        this.store = store;
        this.context = context;
        this.timers = new Timers(nanoTime);
        this.alert = Alert.ofCluster(context, AlertKind.NO_BACKUP_SCHEDULER);
    }

    /**
     * Checks whether a backup-scheduler is elected. An alert that a previous decider raised keeps
     * firing until one is.
     *
     * @throws io.pgbaton.cluster.store.StoreUnavailable if etcd cannot be read
     */
    public void check() {
        boolean missing = missing();
        Duration lasts = timers.track(this, missing ? true : null);
        if (!missing) {
            alert.clear();
        } else if (lasts.compareTo(TIMEOUT) >= 0) {
            alert.raise(
                    Severity.CRITICAL,
                    "no backup-scheduler is active for cluster "
                            + context.spec().name()
                            + ", so no backups are taken; start one");
        }
    }

    private boolean missing() {
        return context.spec().backup() != null
                && store.get(BackupKeys.scheduler(context.spec().name())).isEmpty();
    }
}
