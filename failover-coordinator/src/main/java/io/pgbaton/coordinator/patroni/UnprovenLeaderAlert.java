package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Raises the alert {@code leader-unproven} when the clients of a Patroni cluster have waited for a
 * minute and no leader has been verified to accept writes.
 */
final class UnprovenLeaderAlert {

    /**
     * How long clients wait before the alert is raised. After a crash of the leader, Patroni waits
     * for its {@code ttl}, usually 30 s.
     */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Alert alert;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    UnprovenLeaderAlert(RecoveryContext context, LongSupplier nanoTime) {
        this.alert = Alert.ofCluster(context, AlertKind.LEADER_UNPROVEN);
        this.timers = new Timers(nanoTime);
    }

    /**
     * Notes that a check found no verified leader, and raises the alert if it is due.
     *
     * @param why the reason, with the remedy
     * @param permanently whether no leader will be elected without an operator; if so, the alert is
     *     raised immediately
     */
    void recordUnproven(String why, boolean permanently) {
        Duration lasts = timers.track(this, true);
        if (permanently || lasts.compareTo(TIMEOUT) >= 0) {
            alert.raise(
                    Severity.CRITICAL,
                    "clients are waiting for a leader that accepts writes: " + why);
        }
    }

    /** Resolves the alert, because a leader has been verified. */
    void clear() {
        timers.track(this, null);
        alert.clear();
    }
}
