package io.pgbaton.operations.readiness;

/** The replication lag up to which a standby can take over immediately. */
public final class Lag {
    /**
     * The maximum WAL, in bytes, that a candidate may still have to receive, and to replay, while
     * clients wait. A standby replays about 250 MB per second, and a switchover has two seconds in
     * total until it chooses the candidate.
     */
    public static final long MOST = 16L << 20;

    private Lag() {}
}
