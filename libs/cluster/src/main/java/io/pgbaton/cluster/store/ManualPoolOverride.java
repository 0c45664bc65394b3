package io.pgbaton.cluster.store;

import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The parts of a pool that an operator has manually taken out of service. Only an operator puts
 * them back.
 *
 * @param names the paused databases of a PgBouncer, or the detached standbys of a pgpool
 * @param by the pool-configurator that detected the change
 */
public record ManualPoolOverride(SortedSet<String> names, String by, Instant at) {
    public ManualPoolOverride {
        names = new TreeSet<>(names);
    }
}
