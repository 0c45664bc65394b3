package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.QuorumRule;
import java.util.List;
import java.util.Map;

/** Says whether pgbaton can adopt an existing cluster, and what the adoption would change. */
public sealed interface AdoptionPlan {

    /**
     * The cluster can be adopted.
     *
     * @param rule the quorum rule of the epoch that the adoption begins
     * @param changes one line for each change, in the order in which the changes would be made
     * @param warnings the limitations of the cluster's PostgreSQL version
     */
    record Feasible(QuorumRule rule, int timeline, List<String> changes, List<String> warnings)
            implements AdoptionPlan {}

    /**
     * The cluster cannot be adopted, and nothing is changed.
     *
     * @param nodes the problem that blocks the adoption, by node name
     */
    record Refused(String reason, Map<String, String> nodes) implements AdoptionPlan {}
}
