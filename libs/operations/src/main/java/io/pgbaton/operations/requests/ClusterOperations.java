package io.pgbaton.operations.requests;

import io.pgbaton.operations.audit.OperationRecord;
import java.time.Instant;
import java.util.List;

/** The routine operations on one cluster, either directly in etcd or through a gateway. */
public interface ClusterOperations {

    /** Returns the cluster's name. */
    String cluster();

    /**
     * Requests an operation without waiting for it; see {@link OperationWait}.
     *
     * @param author the user to record; a gateway records the login instead
     * @throws RequestFailedException if the request is not accepted
     */
    OperationRecord submit(OperationRequest request, String author);

    /**
     * Returns an operation in its current state.
     *
     * @throws RequestFailedException if there is no such operation
     */
    OperationRecord get(String id);

    /** Returns the newest entries of the audit log since a time, oldest first. */
    List<OperationRecord> audit(Instant since, int limit);
}
