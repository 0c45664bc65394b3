package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Waits until the decider has adopted or refused a new cluster. */
public final class AdoptionWait {

    private static final long POLL_MILLIS = 200;

    /**
     * How long to wait before a refusal is taken as final, because a node may have been slow only
     * once.
     */
    private static final Duration REFUSAL_GRACE = Duration.ofSeconds(20);

    private final Store store;
    private final String cluster;
    private final InstantSource clock;
    private final LongConsumer sleep;

    /**
     * Creates a wait for the adoption of one cluster.
     *
     * @param sleep waits for the given number of milliseconds
     */
    public AdoptionWait(Store store, String cluster, InstantSource clock, LongConsumer sleep) {
        this.store = store;
        this.cluster = cluster;
        this.clock = clock;
        this.sleep = sleep;
    }

    /**
     * Polls etcd until the cluster is adopted or refused, or the timeout expires.
     *
     * @param revision the etcd revision of the stored spec; older records concern a previous spec
     * @param consented whether the operator has consented to recovering from etcd data loss
     */
    public AdoptionEnd await(long revision, boolean consented, Duration timeout) {
        Instant began = clock.instant();
        Instant end = began.plus(timeout);
        while (true) {
            try {
                Optional<Versioned<Topology>> topology = store.get(Key.topology(cluster));
                if (topology.filter(t -> !consented || t.modRevision() > revision).isPresent()) {
                    return new AdoptionEnd.Adopted(topology.get().value());
                }
                Optional<Versioned<Refusal>> refusal = store.get(Key.refusal(cluster));
                boolean persists = !clock.instant().isBefore(began.plus(REFUSAL_GRACE));
                if (persists && refusal.isPresent() && refusal.get().modRevision() > revision) {
                    return new AdoptionEnd.Refused(refusal.get().value());
                }
                if (!consented
                        && refusal.map(Versioned::value)
                                .filter(RecoveryConsent::refusedAsEtcdBehind)
                                .isPresent()) {
                    return new AdoptionEnd.Refused(refusal.get().value());
                }
            } catch (StoreUnavailable e) {
                // etcd may come back before the timeout, so try again in the next poll.
                if (!clock.instant().isBefore(end)) {
                    throw e;
                }
            }
            if (!clock.instant().isBefore(end)) {
                return new AdoptionEnd.Open(store.get(Key.decider(cluster)).isPresent());
            }
            sleep.accept(POLL_MILLIS);
        }
    }
}
