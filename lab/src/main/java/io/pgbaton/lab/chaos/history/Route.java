package io.pgbaton.lab.chaos.history;

/** How a client connects to the primary. */
public enum Route {
    /** The client connects through PgBouncer. */
    POOL,
    /** The client connects directly to the primary named in the topology. */
    DIRECT
}
