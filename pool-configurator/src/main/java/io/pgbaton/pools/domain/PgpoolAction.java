package io.pgbaton.pools.domain;

import java.util.List;

/** One change to the backends of a pgpool-II; see {@link PgpoolPlan}. */
public sealed interface PgpoolAction {

    /** Attaches a detached backend. */
    record Attach(int backend) implements PgpoolAction {}

    /**
     * Makes a backend pgpool's primary. pgpool closes all sessions, and uses no other backend until
     * that is attached again.
     */
    record SetPrimary(int backend) implements PgpoolAction {}

    /** Detaches a backend. */
    record Detach(int backend) implements PgpoolAction {}

    /**
     * Detaches some backends and then attaches another. pgpool closes all sessions, and its search
     * for the primary finds only that backend.
     */
    record Replace(List<Integer> detach, int attach) implements PgpoolAction {}

    /** Sends no command, and reports the reason. */
    record Refuse(String reason) implements PgpoolAction {}
}
