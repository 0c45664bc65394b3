package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.migration.Migration;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Raises the alert {@code migration-unfinished}. */
final class MigrationAlert {

    /** How long the cluster may be without automatic failover. */
    private static final Duration MAX_TIME_UNPROTECTED = Duration.ofSeconds(15);

    private static final Duration MAX_TIME_UNFINISHED = Duration.ofMinutes(1);

    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    MigrationAlert(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * @param state the round's observations, or null if it failed before it had any
     */
    void update(RecoveryContext context, Migration migration, @Nullable MigrationState state) {
        // Running agents are expected during a migration.
        Alert.ofCluster(context, AlertKind.PATRONI_RUNNING).clear();
        Alert alert = Alert.ofCluster(context, AlertKind.MIGRATION_UNFINISHED);
        String cluster = context.spec().name();
        String undo = Migration.command(cluster, ClusterSpec.Engine.PATRONI);
        boolean unprotected = !migration.phase().failsOver();
        Duration lasted = timers.track(AlertKind.MIGRATION_UNFINISHED, unprotected);
        if (state != null
                && needsConfirmation(migration, state)
                && lasted.compareTo(MAX_TIME_UNPROTECTED) >= 0) {
            alert.raise(
                    Severity.CRITICAL,
                    "the primary is unreachable during a migration, but may still be running. Make sure that it is off, and then run: patronictl resume");
        } else if (unprotected && state != null && state.primaryFailed()) {
            alert.raise(
                    Severity.CRITICAL,
                    "the primary has failed during a migration, and neither Patroni nor pgbaton may promote a standby. To restore writes, run: "
                            + undo);
        } else if (unprotected && lasted.compareTo(MAX_TIME_UNPROTECTED) >= 0) {
            alert.raise(
                    Severity.CRITICAL,
                    "a failed primary or synchronous standby is not replaced until the migration continues: %s. To let Patroni take over, run: %s"
                            .formatted(migration.status(), undo));
        } else if (!migration.finished() && lasted.compareTo(MAX_TIME_UNFINISHED) >= 0) {
            alert.raise(
                    Severity.WARNING,
                    "a migration has not finished: %s. To follow it, run: %s"
                            .formatted(
                                    migration.status(),
                                    Migration.command(cluster, migration.target())));
        } else {
            alert.clear();
        }
    }

    private static boolean needsConfirmation(Migration migration, MigrationState state) {
        return migration.phase() == Migration.Phase.PAUSED
                && migration.target() == ClusterSpec.Engine.PATRONI
                && !state.primaryFailed()
                && state.names(node -> node.role() == MigrationState.Role.PRIMARY && node.up())
                        .isEmpty();
    }

    void clear(RecoveryContext context) {
        timers.track(AlertKind.MIGRATION_UNFINISHED, null);
        Alert.ofCluster(context, AlertKind.MIGRATION_UNFINISHED).clear();
    }
}
