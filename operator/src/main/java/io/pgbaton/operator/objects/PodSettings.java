package io.pgbaton.operator.objects;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of a resource that go into all of its pods unchanged. */
record PodSettings(BatonClusterSpec spec) {

    /** The keys on which selectors, pgbaton's services or Kubernetes' controllers rely. */
    private static final Pattern RESERVED =
            Pattern.compile(
                    "(pgbaton\\.io|(statefulset|apps|topology)\\.kubernetes\\.io)/.*|controller-revision-hash|pod-template-hash"
                            + "|app\\.kubernetes\\.io/(name|instance|managed-by|part-of)");

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * Returns the labels and annotations.
     *
     * @throws NotAccepted if a key is reserved
     */
    ObjectMeta metadata() {
        return new ObjectMetaBuilder()
                .addToLabels(checked("spec.podLabels", spec.podLabels()))
                .addToAnnotations(checked("spec.podAnnotations", spec.podAnnotations()))
                .build();
    }

    /**
     * Returns the affinity, or null if there is none.
     *
     * @throws NotAccepted if it does not have the structure of a pod's affinity
     */
    @Nullable Affinity affinity() {
        try {
            return spec.affinity().isEmpty()
                    ? null
                    : MAPPER.convertValue(spec.affinity(), Affinity.class);
        } catch (IllegalArgumentException e) {
            throw NotAccepted.invalid(
                    "spec.affinity",
                    "a value has the wrong type; see: kubectl explain pod.spec.affinity");
        }
    }

    /**
     * Returns the values for the pods' hash. Fields that are not set leave it as earlier versions
     * computed it.
     */
    List<Object> restartOnChangeOf() {
        List<Object> values =
                List.of(
                        spec.podLabels(),
                        spec.podAnnotations(),
                        spec.affinity(),
                        Objects.requireNonNullElse(spec.priorityClassName(), ""),
                        Objects.requireNonNullElse(spec.serviceAccountName(), ""));
        return values.equals(List.of(Map.of(), Map.of(), Map.of(), "", "")) ? List.of() : values;
    }

    /**
     * Returns the labels or annotations of a field, after checking that none of their keys is
     * reserved.
     */
    static Map<String, String> checked(String field, Map<String, String> values) {
        for (String key : values.keySet()) {
            if (RESERVED.matcher(key).matches()) {
                throw NotAccepted.invalid(field, "the key " + key + " is reserved; remove it");
            }
        }
        return values;
    }
}
