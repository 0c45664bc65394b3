package io.pgbaton.lab.rest;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The resource usage of an idle lab.
 *
 * @param clusters the number of clusters that pgbaton manages
 * @param costs the usage of each component, and the total for pgbaton's services
 * @param moved the clusters whose primary changed during the measurement; it is valid only if there
 *     are none
 */
public record IdleUsage(int clusters, List<Cost> costs, List<String> moved) {

    public IdleUsage {
        costs = List.copyOf(costs);
        moved = List.copyOf(moved);
    }

    /** Returns the resource usage of each cluster added since an earlier measurement. */
    public List<Cost> eachFurther(IdleUsage before) {
        int more = clusters - before.clusters;
        return IntStream.range(0, costs.size())
                .mapToObj(i -> costs.get(i).addedByEach(more, before.costs.get(i)))
                .toList();
    }
}
