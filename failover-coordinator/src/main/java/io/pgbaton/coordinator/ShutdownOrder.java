package io.pgbaton.coordinator;

/** The priorities of the shutdown observers. A part stops before those that it uses. */
final class ShutdownOrder {

    /** The leases are released first, so that another coordinator takes over at once. */
    static final int ELECTIONS = 1;

    static final int WORKERS = 2;
    static final int FEEDS = 3;
    static final int CLIENTS = 4;

    private ShutdownOrder() {}
}
