package io.pgbaton.scheduler.work;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.Event;
import io.pgbaton.operations.alerts.AlertBoard;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * The dependencies of one cluster's backups and drills.
 *
 * @param events receives the result of each run
 * @param drills a directory with free space for a copy of the whole cluster
 * @param immediateFirstBackup whether the first backup is taken without waiting for the schedule
 * @param walCheckRate the most MB of archived WAL that are read per second to find damage; 0 for
 *     none
 */
public record BackupContext(
        String cluster,
        Store store,
        NodeDialer dialer,
        AlertBoard alerts,
        Consumer<Event> events,
        Path drills,
        boolean immediateFirstBackup,
        int walCheckRate,
        InstantSource clock) {

    /** The timeout for each response from a node. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Raises a critical alert. Repeated calls publish it only once. */
    void alert(AlertKind kind, String text) {
        alerts.open(
                new AlertOpened(
                        cluster,
                        cluster,
                        kind.label(),
                        Severity.CRITICAL.label(),
                        text,
                        kind.runbook(),
                        clock.instant()));
    }

    /** Resolves the alert if it is firing. */
    void clear(AlertKind kind) {
        alerts.clear(cluster, kind.label(), clock.instant());
    }
}
