package io.pgbaton.operations.removal;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * The decider's key, held by a removal. While the removal holds it, no coordinator can change the
 * cluster (docs/design/failover.md, I1).
 */
record DeciderRole(LeaderGuard leaderGuard, Lease lease) implements StepGuard, AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    /** Long enough for the lease of an interrupted removal to expire. */
    private static final long POLLS = TTL.multipliedBy(2).toMillis() / POLL_MILLIS;

    /**
     * Waits until the key is free, and takes it. Coordinators resign once the cluster file is gone.
     *
     * @param sleep waits for the given number of milliseconds
     */
    static DeciderRole take(Store store, String cluster, Instant now, LongConsumer sleep) {
        Key<Member> key = Key.decider(cluster);
        Member self = new Member("pgbaton cluster remove", "", now, true);
        Lease lease = store.lease(TTL);
        try {
            for (long poll = 0; poll < POLLS; poll++) {
                OptionalLong token =
                        store.commit(null, List.of(Change.create(key, self).withLease(lease.id())));
                if (token.isPresent()) {
                    return new DeciderRole(new LeaderGuard(key, token.getAsLong()), lease);
                }
                sleep.accept(POLL_MILLIS);
            }
            throw ClusterRemoval.unfinished(cluster, "another process is still the decider");
        } catch (RuntimeException e) {
            lease.close();
            throw e;
        }
    }

    @Override
    public void check(Duration step) {
        if (lease.remaining().compareTo(step) <= 0) {
            throw new LeadershipLost("the lease in etcd could not be renewed");
        }
    }

    @Override
    public void close() {
        lease.close();
    }
}
