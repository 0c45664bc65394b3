package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Cancels requests. A switchover can be canceled until its epoch begins, a rolling restart until it
 * ends, and any other request until a service picks it up.
 */
record Cancellations(RequestClient client) {

    /**
     * Cancels an operation.
     *
     * @throws RequestFailedException if there is no such operation, or it can no longer be canceled
     */
    OperationRecord cancel(OperationRequest.Cancel options, Requester requester) {
        String target = options.operation();
        if (target == null) {
            throw RequestFailedException.invalid(
                    "operation is required: the ID of the operation to cancel, or switchover or restart for the current one");
        }
        // A request by the decider is not in the audit log, so it is named
        // by its type.
        OperationType named =
                OperationType.labeled(target)
                        .filter(type ->
                                type == OperationType.SWITCHOVER || type == OperationType.RESTART)
                        .orElse(null);
        OperationRecord known =
                named != null
                        ? client.record(named, requester)
                        : client.log()
                                .find(target)
                                .orElseThrow(() ->
                                        new RequestFailedException(
                                                RequestFailedException.Kind.NOT_FOUND,
                                                "cluster %s has no operation %s"
                                                        .formatted(client.cluster(), target)));
        if (named == OperationType.RESTART) {
            RunByPatroni.refuseIfPatroni(
                    client.store(), client.cluster(), RestartRequests.WITH_PATRONI);
        }
        Supplier<RequestFailedException> tooLate =
                () ->
                        new RequestFailedException(
                                named != null
                                        ? "no %s of %s is pending"
                                                .formatted(
                                                        RequestHandler.noun(known),
                                                        client.cluster())
                                        : "the operation %s has started or ended, and can no longer be canceled"
                                                .formatted(target));
        Key<? extends OperatorRequest> key =
                OperationType.labeled(known.type())
                        .flatMap(type -> type.requestKey(client.cluster()))
                        .orElseThrow(tooLate);
        OperationRecord cancellation =
                client.record(
                                OperationType.CANCEL,
                                requester,
                                "operation",
                                known.type(),
                                "id",
                                named == null ? target : null)
                        .asDryRun(known.dryRun());
        return replace(
                cancellation,
                requester,
                key,
                request ->
                        Optional.of(request)
                                .filter(found ->
                                        (named != null || found.id().equals(target))
                                                && !(options.ifNotStarted() && found.wasStarted()))
                                .flatMap(found ->
                                        canceled(
                                                found, requester.author(), options.ifNotStarted())),
                tooLate);
    }

    private <T extends OperatorRequest> OperationRecord replace(
            OperationRecord cancellation,
            Requester requester,
            Key<T> key,
            Function<OperatorRequest, Optional<OperatorRequest>> cancel,
            Supplier<RequestFailedException> tooLate) {
        return client.change(
                cancellation,
                requester,
                key,
                found -> found.flatMap(cancel).map(key.type()::cast).orElseThrow(tooLate));
    }

    private static Optional<OperatorRequest> canceled(
            OperatorRequest request, String author, boolean timedOut) {
        String why =
                timedOut
                        ? "no "
                                + (request instanceof BackupRun
                                        ? "backup-scheduler"
                                        : "coordinator")
                                + " started it in time"
                        : "canceled by " + author;
        return Optional.ofNullable(
                switch (request) {
                    case SwitchoverRequest r when r.waiting() ->
                            r.endedWithoutChange(SwitchoverRequest.State.CANCELLED, why, null);
                    case RestartRequest r when !r.hasEnded() ->
                            r.ended(
                                    RestartRequest.State.CANCELLED,
                                    timedOut ? why : "by " + author);
                    case ForcedFailoverRequest r when r.waiting() ->
                            r.endedWithoutChange(ForcedFailoverRequest.State.CANCELLED, why, null);
                    case BackupRun r when r.waiting() && !r.wasStarted() -> r.cancelled(why);
                    case SiteActivationRequest r when r.waiting() ->
                            r.ended(SiteActivationRequest.State.REFUSED, why);
                    default -> null;
                });
    }
}
