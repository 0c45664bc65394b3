package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The request of an operation in its latest state, with its pre-flight report. Only the fields that
 * apply to the operation are set.
 *
 * @param run a backup or a restore drill
 * @param hold the hold that was placed
 * @param previousHold the hold that was replaced or released
 */
public record OperationDetails(
        @Nullable SwitchoverRequest switchover,
        @Nullable ForcedFailoverRequest failover,
        @Nullable RestartRequest restart,
        @Nullable BackupRun run,
        @Nullable SiteActivationRequest siteTake,
        @Nullable Restoration restore,
        @Nullable Hold hold,
        @Nullable Hold previousHold) {

    /**
     * Returns the details of a request. A major upgrade has none, because it contains a cluster
     * file.
     */
    public static OperationDetails of(OperatorRequest request) {
        return new OperationDetails(
                request instanceof SwitchoverRequest r ? r : null,
                request instanceof ForcedFailoverRequest r ? r : null,
                request instanceof RestartRequest r ? r : null,
                request instanceof BackupRun r ? r : null,
                request instanceof SiteActivationRequest r ? r : null,
                request instanceof Restoration r ? r : null,
                null,
                null);
    }

    /** Returns the details of a hold or a release. */
    public static OperationDetails ofHold(@Nullable Hold hold, @Nullable Hold previous) {
        return new OperationDetails(null, null, null, null, null, null, hold, previous);
    }

    /** Returns the request, if there is one of this type. */
    public <T extends OperatorRequest> Optional<T> request(Class<T> type) {
        return Stream.<@Nullable OperatorRequest>of(
                        switchover, failover, restart, run, siteTake, restore)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }
}
