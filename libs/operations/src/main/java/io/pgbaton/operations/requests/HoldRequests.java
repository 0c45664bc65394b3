package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.OperationDetails;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Places and releases holds, which prevent a cluster's decider from starting a recovery. */
record HoldRequests(RequestClient client) {

    /**
     * Places a hold on the cluster, and replaces any existing one.
     *
     * @throws RequestFailedException if an option is invalid, or the hold was changed concurrently
     */
    OperationRecord hold(OperationRequest.PlaceHold options, Requester requester) {
        String reason = requester.reason();
        if (reason == null) {
            throw RequestFailedException.invalid("a hold needs a reason");
        }
        String length = options.duration();
        Instant now = client.now();
        Instant until =
                length == null
                        ? null
                        : now.plus(
                                RequestClient.duration(
                                        "duration",
                                        length,
                                        Duration.ofMillis(1),
                                        OperationRequest.PlaceHold.MAX_DURATION));
        Hold hold = new Hold(Hold.Kind.OPERATOR, requester.author(), reason, now, until);
        Optional<Versioned<Hold>> before = client.store().get(key());
        return commit(
                client.record(OperationType.HOLD, requester, "for", length)
                        .withDetails(
                                OperationDetails.ofHold(
                                        hold, before.map(Versioned::value).orElse(null))),
                requester,
                List.of(Change.put(key(), before, hold)));
    }

    /**
     * Releases the hold, or acknowledges a failover.
     *
     * @param ack whether to release only the hold that follows a failover, and not an operator's
     *     hold
     * @throws RequestFailedException if {@code ack} is set and the hold is an operator's, or if the
     *     hold was changed concurrently
     */
    OperationRecord release(boolean ack, Requester requester) {
        OperationRecord release = client.record(OperationType.RELEASE, requester, "ack", ack);
        Versioned<Hold> held = client.store().get(key()).orElse(null);
        if (held == null) {
            return commit(
                    release.withResult(OperationResult.UNCHANGED, "the cluster was not on hold"),
                    requester,
                    List.of());
        }
        Hold hold = held.value();
        if (ack && hold.kind() == Hold.Kind.OPERATOR) {
            throw new RequestFailedException(
                    "cluster %s has a manual hold by %s: %s; --ack only acknowledges a failover, so remove this hold with pgbaton release"
                            .formatted(client.cluster(), hold.author(), hold.reason()));
        }
        return commit(
                release.withResult(OperationResult.SUCCEEDED, "the cluster was " + hold.describe())
                        .withDetails(OperationDetails.ofHold(null, hold)),
                requester,
                List.of(Change.delete(key(), held)));
    }

    private OperationRecord commit(
            OperationRecord operation, Requester requester, List<Change<Hold>> changes) {
        if (!client.log().commit(operation, requester, changes)) {
            throw new RequestFailedException(
                    "the hold on "
                            + client.cluster()
                            + " was changed concurrently; check it with pgbaton status, then try again");
        }
        return operation;
    }

    private Key<Hold> key() {
        return Key.hold(client.cluster());
    }
}
