package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;
import org.jspecify.annotations.Nullable;

/** The replication lag up to which a standby can take over immediately. */
public final class Lag {
    /**
     * The maximum WAL, in bytes, that a candidate may still have to receive, and to replay, while
     * clients wait. A standby replays about 250 MB per second, and a switchover has two seconds in
     * total until it chooses the candidate.
     */
    public static final long MAX_BYTES = 16L << 20;

    private Lag() {}

    /**
     * Returns the bytes that a standby has received but not replayed, or null if that is unknown.
     */
    public static @Nullable Long backlog(NodeState state) {
        String received = state.receiveLsn();
        String replayed = state.replayLsn();
        return received == null || replayed == null
                ? null
                : Math.max(0, Lsn.parse(received).bytes() - Lsn.parse(replayed).bytes());
    }
}
