package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.PoolObserved;
import java.util.List;

/** Finds the pools that pass one client's session state on to the next. Performs no I/O. */
public final class PoolResets {

    private static final String NAME = "server_reset_query_always";

    private PoolResets() {}

    /** Returns one finding for all such pools, unless that is declared as intended. */
    public static List<ReadinessFinding> findings(ClusterSpec spec, List<PoolObserved> seen) {
        AllowedDifferences allowed = AllowedDifferences.of(spec);
        List<String> pools =
                seen.stream()
                        .filter(pool -> Boolean.FALSE.equals(pool.resetsSessions()))
                        .map(PoolObserved::pool)
                        .filter(pool -> !allowed.allows(NAME, pool))
                        .distinct()
                        .sorted()
                        .toList();
        return pools.isEmpty()
                ? List.of()
                : List.of(
                        ReadinessFinding.weak(
                                ReadinessFinding.CLUSTER,
                                "PgBouncer %s passes a client's settings, role, temporary tables and cursors on to other clients; turn on the reset after each transaction, as in docs/install/pools.md"
                                                .formatted(String.join(", ", pools))
                                        + allowed.hint(NAME)));
    }
}
