package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.AuditEntry;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Places and releases holds, which prevent a cluster's decider from starting a recovery. */
public final class HoldRequests {

    private final Store store;
    private final String cluster;
    private final Key<Hold> key;

    public HoldRequests(Store store, String cluster) {
        this.store = store;
        this.cluster = cluster;
        this.key = Key.hold(cluster);
    }

    /**
     * Places a hold on the cluster.
     *
     * @return the hold that was replaced, whether active or expired
     * @throws RequestFailedException if the hold was changed concurrently
     */
    public Optional<Hold> hold(Hold next) {
        Optional<Versioned<Hold>> before = store.get(key);
        AuditEntry entry =
                AuditEntry.succeeded(
                        next.since(),
                        "hold",
                        next.author(),
                        next.reason(),
                        next.until() == null ? "until released" : "until " + next.until());
        if (!new AuditLog(store, cluster).record(entry, List.of(Change.put(key, before, next)))) {
            throw changedMeanwhile();
        }
        return before.map(Versioned::value);
    }

    /**
     * Releases the hold, or acknowledges a failover.
     *
     * @param ack whether to release only the hold that follows a failover, and not an operator's
     *     hold
     * @return the hold that was released
     * @throws RequestFailedException if {@code ack} is set and the hold is an operator's, or if the
     *     hold was changed concurrently
     */
    public Optional<Hold> release(
            boolean ack, String author, @Nullable String reason, Instant now) {
        Optional<Versioned<Hold>> held = store.get(key);
        if (ack && held.filter(h -> h.value().kind() == Hold.Kind.OPERATOR).isPresent()) {
            Hold theirs = held.get().value();
            throw new RequestFailedException(
                    "cluster %s has a manual hold by %s: %s; --ack only acknowledges a failover, so remove this hold with pgbaton release"
                            .formatted(cluster, theirs.author(), theirs.reason()));
        }
        if (held.isPresent()
                && !new AuditLog(store, cluster)
                        .record(
                                AuditEntry.succeeded(
                                        now,
                                        "release",
                                        author,
                                        reason,
                                        "was " + held.get().value().describe()),
                                List.of(Change.delete(key, held.get())))) {
            throw changedMeanwhile();
        }
        return held.map(Versioned::value);
    }

    private RequestFailedException changedMeanwhile() {
        return new RequestFailedException(
                "the hold on "
                        + cluster
                        + " was changed concurrently; check it with pgbaton status,"
                        + " then try again");
    }
}
