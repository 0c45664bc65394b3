package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.OperationRequest.Switchover;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Requests planned switchovers from a cluster's decider. */
record SwitchoverRequests(RequestClient client) {

    private static final Duration MAX_SCHEDULE_AHEAD = ChronoUnit.DECADES.getDuration();

    /**
     * Requests a switchover without waiting for it.
     *
     * @throws RequestFailedException if an option is invalid, or another switchover is pending or
     *     running
     */
    OperationRecord submit(Switchover options, Requester requester) {
        DeclaredNodes.require(client.store(), client.cluster(), options.to());
        client.requireEpoch(options.epoch());
        Instant at = options.at();
        if (at != null
                && (options.dryRun() || at.isBefore(client.now().minus(OperatorRequest.EXPIRES)))) {
            throw RequestFailedException.invalid(
                    "at must be in the future, and cannot be combined with dryRun; omit it to start immediately");
        }
        if (at != null && at.isAfter(client.now().plus(MAX_SCHEDULE_AHEAD))) {
            throw RequestFailedException.invalid(
                    "a switchover can be scheduled at most 10 years ahead");
        }
        SwitchoverRequest request =
                SwitchoverRequest.request(
                                requester.id(),
                                requester.author(),
                                options.to(),
                                at,
                                options.dryRun(),
                                client.now())
                        .withDrainOptions(drain(options))
                        .withForce(options.force());
        return submit(
                client.record(
                                OperationType.SWITCHOVER,
                                requester,
                                "to",
                                options.to(),
                                "at",
                                at,
                                "drain-timeout",
                                options.drainTimeout(),
                                "terminate",
                                options.terminate(),
                                "force",
                                options.force())
                        .asDryRun(options.dryRun()),
                requester,
                request);
    }

    /** Requests the switchover that precedes a stop of the primary of the given epoch. */
    OperationRecord submitBeforeStop(
            Epoch epoch, SwitchoverRequest.Drain drain, Requester requester) {
        client.requireEpoch(epoch.number());
        return submit(
                client.record(
                        OperationType.SWITCHOVER, requester, "terminate", true, "force", true),
                requester,
                SwitchoverRequest.request(
                                requester.id(), requester.author(), null, null, false, client.now())
                        .withDrainOptions(drain)
                        .beforeStop());
    }

    private OperationRecord submit(
            OperationRecord operation, Requester requester, SwitchoverRequest request) {
        return client.submit(
                operation,
                requester,
                Key.switchover(client.cluster()),
                request,
                known -> !known.hasEnded(),
                _ -> "check it with pgbaton status, or cancel it with pgbaton switchover --cancel");
    }

    private static SwitchoverRequest.@Nullable Drain drain(Switchover options) {
        String text = options.drainTimeout();
        if (text == null && !options.terminate()) {
            return null;
        }
        Duration timeout =
                text == null
                        ? Switchover.MIN_DRAIN
                        : RequestClient.duration(
                                "drainTimeout", text, Switchover.MIN_DRAIN, Switchover.MAX_DRAIN);
        return new SwitchoverRequest.Drain(timeout.toMillis(), options.terminate());
    }
}
