package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Duration;
import java.util.Objects;

/**
 * Requests forced failovers from a cluster's decider, for cases in which automatic failover is
 * refused.
 */
record FailoverRequests(RequestClient client) {

    /** How long the report of a dry run can be accepted. */
    private static final Duration REPORT_LIFETIME = Duration.ofMinutes(15);

    /**
     * Requests a dry run, or the failover that a dry run has reported on, without waiting for it.
     *
     * @throws RequestFailedException if Patroni manages the cluster, an option is invalid, the dry
     *     run is outdated, or another request is pending
     */
    OperationRecord submit(OperationRequest.Failover options, Requester requester) {
        RunByPatroni.refuseIfPatroni(client.store(), client.cluster(), "patronictl failover");
        ForcedFailoverRequest request =
                options.dryRun() ? dryRun(options, requester) : accepted(options, requester);
        return client.submit(
                client.record(
                                OperationType.FAILOVER,
                                requester,
                                "to",
                                request.to(),
                                "fenced",
                                request.fenced(),
                                "without",
                                request.without())
                        .asDryRun(options.dryRun()),
                requester,
                Key.failover(client.cluster()),
                request,
                known -> known.waiting() || isProgressing(known),
                _ -> "check it with pgbaton status, or wait up to a minute for it to be answered");
    }

    /**
     * A running failover that has been refused, or takes too long, may be replaced by one that
     * accepts a greater loss.
     */
    private boolean isProgressing(ForcedFailoverRequest known) {
        return !known.hasEnded()
                && client.now().isBefore(known.asked().plus(OperatorRequest.EXPIRES))
                && client.store()
                        .get(Key.refusal(client.cluster()))
                        .filter(refusal -> known.runsIn(refusal.value().epoch()))
                        .isEmpty();
    }

    private ForcedFailoverRequest dryRun(OperationRequest.Failover options, Requester requester) {
        if (options.accept() != null) {
            throw RequestFailedException.invalid("accept cannot be combined with dryRun");
        }
        DeclaredNodes.require(client.store(), client.cluster(), options.to());
        return ForcedFailoverRequest.dryRun(
                requester.id(),
                requester.author(),
                Objects.requireNonNullElse(requester.reason(), "dry run"),
                options.to(),
                options.fenced(),
                client.now());
    }

    private ForcedFailoverRequest accepted(OperationRequest.Failover options, Requester requester) {
        String id = options.accept();
        String reason = requester.reason();
        if (id == null || reason == null || options.to() != null || options.fenced()) {
            throw RequestFailedException.invalid(
                    "a forced failover needs reason, and the ID of its dry run in accept; give to and fenced only in the dry run");
        }
        ForcedFailoverRequest checked =
                client.log()
                        .find(id)
                        .filter(found ->
                                found.is(OperationType.FAILOVER)
                                        && found.dryRun()
                                        && found.result() == OperationResult.SUCCEEDED)
                        .orElseThrow(() ->
                                RequestFailedException.invalid(
                                        "accept must be the ID of a successful dry run of a forced failover of "
                                                + client.cluster()))
                        .request(ForcedFailoverRequest.class);
        FailoverReport report = Objects.requireNonNull(checked.report());
        // The confirmations in the dry run apply only to the primary that it has reported on.
        boolean outdated =
                client.now().isAfter(checked.asked().plus(REPORT_LIFETIME))
                        || client.store()
                                .get(Key.topology(client.cluster()))
                                .filter(found -> !found.value().primary().equals(report.from()))
                                .isPresent();
        if (outdated) {
            throw new RequestFailedException(
                    "the dry run is more than %d minutes old, or %s is no longer the primary of %s; nothing was changed; start again with a new dry run"
                            .formatted(
                                    REPORT_LIFETIME.toMinutes(), report.from(), client.cluster()));
        }
        return ForcedFailoverRequest.dryRun(
                        requester.id(),
                        requester.author(),
                        reason,
                        checked.to(),
                        checked.fenced(),
                        client.now())
                .confirm(requester.id(), report.missing(), client.now());
    }
}
