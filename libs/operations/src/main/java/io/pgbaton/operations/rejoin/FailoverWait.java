package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long the automatic restart of a crashed server must wait (docs/design/failover.md,
 * "Restart after a crash"). Not thread-safe.
 */
public final class FailoverWait {

    /** How long a decider has to begin or refuse the failover, beyond {@code failover.silence}. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final String node;
    private Instant since;
    private @Nullable Refusal duringHold;

    public FailoverWait(String node, Instant now) {
        this.node = node;
        this.since = now;
    }

    /** Returns why the node must keep waiting, or empty if {@code node prepare} may run. */
    public Optional<String> reason(ClusterSnapshot snapshot, Instant now) {
        Topology topology = snapshot.value(Key.topology(snapshot.cluster()));
        if (topology == null || !topology.primary().equals(node)) {
            return Optional.empty();
        }
        Hold hold = snapshot.value(Key.hold(snapshot.cluster()));
        Refusal refusal = snapshot.value(Key.refusal(snapshot.cluster()));
        if (hold != null && hold.kind() == Hold.Kind.OPERATOR && hold.isActiveAt(now)) {
            since = now;
            duringHold = refusal;
            return hold.author().equals(Hold.RESTART_AUTHOR)
                    ? Optional.empty()
                    : Optional.of(
                            "the cluster is %s; run pgbaton release to fail over, or restart this node's unit or pod to start it"
                                    .formatted(hold.describe()));
        }
        boolean refused =
                refusal != null
                        && !refusal.equals(duringHold)
                        && !refusal.veto().equals(Refusal.SWITCHOVER_REFUSED);
        Duration silence =
                snapshot.declaredFile()
                        .readIfParsable()
                        .map(spec -> spec.failover().silence())
                        .orElse(Duration.ZERO);
        return refused || now.isAfter(since.plus(silence).plus(LIMIT))
                ? Optional.empty()
                : Optional.of("its failover has neither ended nor been refused");
    }
}
