package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a cluster. It has no value that changes continuously, such as replication
 * lag.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BatonClusterStatus(
        long observedGeneration,
        String clusterName,
        @Nullable Integer postgres,
        String readyNodes,
        @Nullable String primary,
        String failover,
        String lastBackup,
        String summary,
        List<Condition> conditions) {

    /** A condition in the format of Kubernetes' own objects. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Condition(
            String type,
            String status,
            String reason,
            String message,
            long observedGeneration,
            String lastTransitionTime) {}

    /** Returns whether the cluster is healthy, can fail over, and has no change in progress. */
    public boolean settled() {
        return summary.equals("Healthy") && List.of("possible", "limited").contains(failover);
    }

    public Optional<Condition> condition(String type) {
        return conditions.stream().filter(condition -> condition.type().equals(type)).findAny();
    }
}
