package io.pgbaton.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Evaluates the NetworkPolicies of one namespace to determine which pods may connect to each other.
 */
record NetworkPolicies(List<JsonNode> policies) {

    /** Returns the policies among the objects that an overlay generates. */
    static NetworkPolicies of(List<JsonNode> objects) {
        return new NetworkPolicies(
                objects.stream()
                        .filter(object -> object.path("kind").asText().equals("NetworkPolicy"))
                        .toList());
    }

    /**
     * Returns whether a pod with the labels {@code to} accepts connections from a pod with the
     * labels {@code from}. A pod that no policy selects accepts all connections.
     */
    boolean admits(JsonNode to, JsonNode from) {
        List<JsonNode> own =
                policies.stream()
                        .filter(policy -> selects(policy.at("/spec/podSelector"), to))
                        .toList();
        return own.isEmpty()
                || own.stream()
                        .flatMap(policy -> each(policy.at("/spec/ingress")))
                        .flatMap(rule -> each(rule.path("from")))
                        .filter(peer -> !peer.has("namespaceSelector"))
                        .anyMatch(peer -> selects(peer.path("podSelector"), from));
    }

    private static boolean selects(JsonNode selector, JsonNode labels) {
        return selector.path("matchLabels").properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.get(label.getKey())))
                && each(selector.path("matchExpressions"))
                        .allMatch(expression ->
                                each(expression.path("values"))
                                        .anyMatch(value ->
                                                value.equals(
                                                        labels.get(
                                                                expression.path("key").asText()))));
    }

    private static Stream<JsonNode> each(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
