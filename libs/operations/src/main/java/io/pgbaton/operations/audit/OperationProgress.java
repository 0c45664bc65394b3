package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's state while an operation is pending. It is not stored.
 *
 * @param serviceRunning whether the service that executes the operation is running; checked only
 *     until the operation starts
 * @param recovery the cluster's latest journal, which may belong to an earlier operation
 * @param refusal the decider's latest refusal
 */
public record OperationProgress(
        boolean serviceRunning, @Nullable Journal recovery, @Nullable Refusal refusal) {}
