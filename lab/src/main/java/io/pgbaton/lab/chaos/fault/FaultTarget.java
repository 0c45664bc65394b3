package io.pgbaton.lab.chaos.fault;

/** A cluster component that a fault targets. Two simultaneous faults never target the same one. */
public enum FaultTarget {
    PRIMARY,
    STANDBY,
    ETCD,
    KAFKA,
    COORDINATOR,
    MONITOR,
    PGBOUNCER
}
