package io.pgbaton.lab.command;

import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.rest.Cost;
import io.pgbaton.lab.rest.IdleUsage;
import java.util.List;

/**
 * The results of {@code bench rest} for one number of clusters: the idle resource usage, and the
 * failover that followed.
 */
record RestResult(IdleUsage rest, DrillOutcome failover) {

    /**
     * Returns whether no primary changed during the idle measurement, and the failover succeeded.
     */
    boolean good() {
        return rest.moved().isEmpty() && failover.good() && failover.moved();
    }

    /**
     * Returns the resource usage of each additional cluster, from the difference between the last
     * two results.
     */
    static List<Cost> eachFurther(List<RestResult> results) {
        return results.getLast().rest().eachFurther(results.get(results.size() - 2).rest());
    }
}
