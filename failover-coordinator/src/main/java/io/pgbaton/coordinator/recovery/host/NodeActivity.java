package io.pgbaton.coordinator.recovery.host;

/** What a node that is being restarted is doing. Implementations are thread-safe. */
@FunctionalInterface
public interface NodeActivity {

    /** The activity of nodes that are not observed. */
    NodeActivity UNOBSERVED = _ -> State.UNKNOWN;

    /** The states of a node. */
    enum State {
        /** The server accepts connections. */
        RUNNING,
        /** The server is stopping or starting, or its data is being rewound or cloned. */
        WORKING,
        /** The host refuses connections, and nothing works on the data. */
        DOWN,
        UNKNOWN
    }

    State of(String node);

    default boolean isWorking(String node) {
        return of(node) == State.WORKING;
    }
}
