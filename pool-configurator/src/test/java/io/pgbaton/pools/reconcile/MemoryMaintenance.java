package io.pgbaton.pools.reconcile;

import java.util.Set;

/** An in-memory record of the databases or standbys that an operator has paused or detached. */
final class MemoryMaintenance implements ManualChanges {

    private volatile Set<String> names = Set.of();

    @Override
    public Set<String> names() {
        return names;
    }

    @Override
    public void replace(Set<String> now) {
        names = Set.copyOf(now);
    }
}
