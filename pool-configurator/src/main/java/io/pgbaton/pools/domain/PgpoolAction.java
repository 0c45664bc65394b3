package io.pgbaton.pools.domain;

/** One PCP command for a pgpool-II; see {@link PgpoolPlan}. */
public sealed interface PgpoolAction {

    /** Attaches a detached backend. */
    record Attach(int backend) implements PgpoolAction {}

    /**
     * Makes a backend pgpool's primary. pgpool closes all sessions, and uses no other backend until
     * that is attached again.
     */
    record SetPrimary(int backend) implements PgpoolAction {}

    /** Sends no command, and reports the reason. */
    record Refuse(String reason) implements PgpoolAction {}
}
