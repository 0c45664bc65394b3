package io.pgbaton.lab;

/** The state of a simulated host. */
public enum HostState {
    UP,
    FROZEN,
    DOWN
}
