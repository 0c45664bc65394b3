package io.pgbaton.lab.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.rest.Cost;
import io.pgbaton.lab.rest.FleetFailover;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats the results of {@code bench rest} as JSON: the idle resource usage, and the failovers
 * that followed.
 */
final class RestJson {

    private RestJson() {}

    /**
     * @param fleet the result of killing all primaries; null with one cluster
     */
    static String write(
            LabPlan plan,
            String services,
            List<RestResult> results,
            FleetFailover.@Nullable Result fleet) {
        ObjectNode root = BenchJson.root(plan, BenchFailure.KILLED, services);
        ArrayNode runs = root.putArray("runs");
        for (RestResult result : results) {
            ObjectNode run = runs.addObject().put("clusters", result.rest().clusters());
            costs(run.putObject("rest"), result.rest().costs());
            ArrayNode moved = run.putArray("movedMeanwhile");
            result.rest().moved().forEach(moved::add);
            BenchJson.run(run.putObject("failover"), result.failover());
        }
        if (results.size() > 1) {
            costs(root.putObject("eachFurtherCluster"), RestResult.eachFurther(results));
        }
        if (fleet != null) {
            root.put("slowestFleetFailoverMillis", fleet.slowest().toMillis());
            costs(root.putObject("afterFleetFailover"), fleet.afterwards().costs());
        }
        return BenchJson.text(root);
    }

    private static void costs(ObjectNode parts, List<Cost> costs) {
        for (Cost cost : costs) {
            ObjectNode part = parts.putObject(cost.part());
            for (RestFigures figure : RestFigures.values()) {
                part.put(figure.key(), Math.round(figure.of(cost) * 100) / 100.0);
            }
        }
    }
}
