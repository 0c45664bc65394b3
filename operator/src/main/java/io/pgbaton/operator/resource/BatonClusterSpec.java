package io.pgbaton.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of a cluster. The API server fills in the defaults, so only the fields without
 * a default are nullable.
 *
 * @param durability the section of the cluster file with this name, as are {@code parameters},
 *     {@code failover} and {@code reads}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record BatonClusterSpec(
        int nodes,
        int pools,
        String database,
        @Nullable String imageTag,
        Storage storage,
        Resources resources,
        Map<String, Object> parameters,
        Map<String, Object> durability,
        Map<String, Object> failover,
        Map<String, Object> reads,
        Map<String, String> nodeSelector,
        List<Toleration> tolerations) {

    /**
     * The largest number of nodes, and of pools. The certificates name that many, so that scaling
     * does not change them.
     */
    public static final int MOST_PODS = 9;

    /** The volume of each node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Storage(Quantity size, @Nullable String storageClassName) {}

    /** The CPU request and the memory of each node. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Resources(Quantity cpu, Quantity memory) {}
}
