package io.pgbaton.operations.mirror;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.AppliedPool;
import org.jspecify.annotations.Nullable;

/**
 * Validates parsed values. The JSON parser accepts {@code null} and objects with missing fields,
 * which would fail later, in code that serves all clusters.
 */
final class StoredValues {

    private StoredValues() {}

    /**
     * Checks the fields that readers use, for the types that a cluster's own pods may write.
     *
     * @throws IllegalArgumentException if the value is null or lacks such a field
     */
    static void requireComplete(@Nullable Object value) {
        switch (value) {
            case null -> throw new IllegalArgumentException("the value is null");
            case FiringAlert alert -> {
                require(alert.subject(), "subject");
                require(alert.alert(), "alert");
                require(alert.severity(), "severity");
                require(alert.text(), "text");
                require(alert.runbook(), "runbook");
                require(alert.since(), "since");
            }
            case AppliedPool pool -> require(pool.epoch(), "epoch");
            case Rejoin rejoin -> require(rejoin.epoch(), "epoch");
            case SwitchoverRequest request -> require(request.state(), "state");
            case BackupRun run -> require(run.state(), "state");
            default -> {}
        }
    }

    private static void require(@Nullable Object field, String name) {
        if (field == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
    }
}
