package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;

/** Requests rolling restarts from a cluster's decider. */
record RestartRequests(RequestClient client) {

    /** The command to use instead if Patroni manages the cluster. */
    static final String WITH_PATRONI = "patronictl restart --pending";

    /**
     * Requests a rolling restart without waiting for it.
     *
     * @throws RequestFailedException if Patroni manages the cluster, the cluster file has no such
     *     node, or another restart is in progress
     */
    OperationRecord submit(OperationRequest.Restart options, Requester requester) {
        RunByPatroni.refuseIfPatroni(client.store(), client.cluster(), WITH_PATRONI);
        SiteRequests.requireActiveSite(client.store(), client.cluster(), "a rolling restart");
        DeclaredNodes.require(client.store(), client.cluster(), options.node());
        client.requireEpoch(options.epoch());
        return client.submit(
                client.record(
                                OperationType.RESTART,
                                requester,
                                "node",
                                options.node(),
                                "force",
                                options.force())
                        .asDryRun(options.dryRun()),
                requester,
                Key.restart(client.cluster()),
                RestartRequest.request(
                                requester.id(),
                                requester.author(),
                                options.node(),
                                options.dryRun(),
                                client.now())
                        .withForce(options.force()),
                known -> !known.hasEnded(),
                _ -> "check it with pgbaton status, or cancel it with pgbaton restart --cancel");
    }
}
