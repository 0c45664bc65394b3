package io.pgbaton.pools.domain;

import java.util.List;

/** One action on a PgBouncer. Every action is safe to repeat, also by a second configurator. */
public sealed interface PgBouncerAction {

    /** Changes nothing, and reports the reason. */
    record Refuse(String reason) implements PgBouncerAction {}

    /** Pauses a database so that its clients are queued. Does not wait for running transactions. */
    record Pause(String database) implements PgBouncerAction {}

    /** Replaces the include file atomically. */
    record WriteFragment(Fragment fragment) implements PgBouncerAction {}

    /** Makes PgBouncer reload its configuration files. */
    record Reload() implements PgBouncerAction {}

    /** Makes PgBouncer reload its configuration files when that interrupts no server login. */
    record DeferredReload() implements PgBouncerAction {}

    /** Resumes a paused database. */
    record Resume(String database) implements PgBouncerAction {}

    /** Closes server connections that go to an address other than the target's. */
    record KillConnections(String database, List<ServerConnection> servers)
            implements PgBouncerAction {
        public KillConnections {
            servers = List.copyOf(servers);
        }
    }
}
