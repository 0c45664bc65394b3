package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationDetails;
import io.pgbaton.operations.audit.OperationProgress;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Performs a cluster's routine operations by writing requests to etcd. */
public final class EtcdOperations implements ClusterOperations {

    private final Store store;
    private final String cluster;
    private final InstantSource clock;
    private final AuditLog log;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public EtcdOperations(Store store, String cluster, InstantSource clock) {
        this.store = store;
        this.cluster = cluster;
        this.clock = clock;
        this.log = new AuditLog(store, cluster);
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public OperationRecord submit(OperationRequest request, String author) {
        return start(request, Requester.selfDeclared(author, request.reason()));
    }

    /** Requests the switchover that precedes a stop of a node's server. */
    public OperationRecord submit(PlannedStop.SwitchOver plan, String node) {
        return new SwitchoverRequests(new RequestClient(store, cluster, clock))
                .submitBeforeStop(
                        plan.epoch(),
                        plan.drain(),
                        Requester.selfDeclared(node + ", which is being stopped", null));
    }

    /**
     * Requests an operation, or returns the one that an earlier attempt with the same ID has
     * created.
     *
     * @throws RequestFailedException if the request is not accepted, or differs from the earlier
     *     attempt
     */
    public OperationRecord submitOnce(OperationRequest request, Requester requester) {
        return earlierAttempt(requester)
                .orElseGet(() -> {
                    try {
                        return start(request, requester);
                    } catch (RequestFailedException e) {
                        // The conflicting request may be a concurrent attempt.
                        return earlierAttempt(requester).orElseThrow(() -> e);
                    }
                });
    }

    private Optional<OperationRecord> earlierAttempt(Requester requester) {
        return log.fingerprint(requester.id())
                .map(fingerprint -> {
                    if (!fingerprint.equals(requester.fingerprint())) {
                        throw RequestFailedException.invalid(
                                "this Idempotency-Key was already used for a different request; use a new key for each operation");
                    }
                    return get(requester.id());
                });
    }

    private OperationRecord start(OperationRequest request, Requester requester) {
        RequestClient client = new RequestClient(store, cluster, clock);
        return switch (request) {
            case OperationRequest.Switchover r ->
                    new SwitchoverRequests(client).submit(r, requester);
            case OperationRequest.Restart r -> new RestartRequests(client).submit(r, requester);
            case OperationRequest.Failover r -> new FailoverRequests(client).submit(r, requester);
            case OperationRequest.TakeBackup r ->
                    new BackupRuns(client).submit(RunKind.BACKUP, r.incremental(), requester);
            case OperationRequest.Drill _ ->
                    new BackupRuns(client).submit(RunKind.DRILL, false, requester);
            case OperationRequest.PlaceHold r -> new HoldRequests(client).hold(r, requester);
            case OperationRequest.Release r -> new HoldRequests(client).release(r.ack(), requester);
            case OperationRequest.Cancel r -> new Cancellations(client).cancel(r, requester);
        };
    }

    @Override
    public OperationRecord get(String id) {
        OperationRecord operation =
                log.find(id)
                        .orElseThrow(() ->
                                new RequestFailedException(
                                        RequestFailedException.Kind.NOT_FOUND,
                                        "cluster %s has no operation %s; see: pgbaton audit"
                                                .formatted(cluster, id)));
        return operation.hasEnded() ? operation : operation.withProgress(progress(operation));
    }

    private OperationProgress progress(OperationRecord operation) {
        OperationDetails details = operation.details();
        RequestHandler handler = RequestHandler.of(operation);
        if (details == null
                || details.request(OperatorRequest.class)
                        .filter(OperatorRequest::wasStarted)
                        .isEmpty()) {
            return new OperationProgress(store.get(handler.key(cluster)).isPresent(), null, null);
        }
        return new OperationProgress(
                true,
                handler == RequestHandler.COORDINATOR ? value(Key.recovery(cluster)) : null,
                operation.is(OperationType.FAILOVER) ? value(Key.refusal(cluster)) : null);
    }

    private <T> @Nullable T value(Key<T> key) {
        return store.get(key).map(Versioned::value).orElse(null);
    }

    @Override
    public List<OperationRecord> audit(Instant since, int limit) {
        return log.list(since, limit);
    }
}
