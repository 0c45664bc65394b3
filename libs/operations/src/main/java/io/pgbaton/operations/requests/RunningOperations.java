package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the operations during which pgbaton must keep managing a cluster in the same way. Performs
 * no I/O.
 */
public final class RunningOperations {

    private final ClusterSnapshot snapshot;
    private final Instant now;
    private final List<String> found = new ArrayList<>();

    private RunningOperations(ClusterSnapshot snapshot, Instant now) {
        this.snapshot = snapshot;
        this.now = now;
    }

    /** Returns one message for each such operation. */
    public static List<String> find(ClusterSnapshot snapshot, Instant now) {
        RunningOperations operations = new RunningOperations(snapshot, now);
        operations.checkOperations(snapshot.cluster());
        return operations.found;
    }

    private void checkOperations(String cluster) {
        Journal journal = snapshot.value(Key.recovery(cluster));
        if (journal != null && !journal.phase().terminal()) {
            found.add("a failover or switchover is in progress");
        }
        if (snapshot.value(Key.suspicion(cluster)) != null) {
            found.add("the primary is suspected to have failed, so the pools may be paused");
        }
        if (snapshot.value(Key.putBack(cluster)) != null) {
            found.add("etcd's data may be outdated; recover it first (docs/operate/etcd.md)");
        }
        checkRequest(Key.switchover(cluster), "a switchover");
        checkRequest(Key.failover(cluster), "a forced failover");
        checkRequest(Key.restart(cluster), "a rolling restart");
        checkRequest(Key.restoration(cluster), "an in-place restore");
        checkRequest(Key.majorUpgrade(cluster), "a major upgrade");
        checkRequest(Key.siteTake(cluster), "a site switchover or failover");
    }

    private void checkRequest(Key<? extends OperatorRequest> key, String operation) {
        OperatorRequest request = snapshot.value(key);
        if (request != null
                && !request.hasEnded()
                && (request.wasStarted() || !request.expired(now))) {
            found.add(operation + " by " + request.author() + " is in progress");
        }
    }
}
