package io.pgbaton.cluster.domain;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decider's latest comparison of {@code spec.parameters} with the nodes of its site.
 *
 * @param declared the parameters that the nodes were compared with
 */
public record ParameterReport(SortedMap<String, String> declared, List<Node> nodes) {

    /**
     * The parameters of one node.
     *
     * @param pendingRestart the parameters that are set, and take effect at the next start
     * @param drift a message for each parameter that is not set as declared, by its name
     * @param unknown why the node could not be checked; null if it was checked
     */
    public record Node(
            String node,
            List<String> pendingRestart,
            SortedMap<String, String> drift,
            @Nullable String unknown) {

        /** Returns whether the node is known to run with the declared values. */
        public boolean matches() {
            return pendingRestart.isEmpty() && drift.isEmpty() && unknown == null;
        }
    }

    /** Returns one line for each distinct drift message, with the nodes that it applies to. */
    public List<String> driftLines() {
        return nodes.stream()
                .flatMap(node -> node.drift().values().stream())
                .distinct()
                .map(message ->
                        "drift on %s: %s"
                                .formatted(
                                        names(
                                                nodes.stream()
                                                        .filter(n ->
                                                                n.drift().containsValue(message))),
                                        message))
                .toList();
    }

    /** Returns one line for each way in which nodes differ from the declared values. */
    public List<String> lines() {
        Stream<String> pending =
                nodes.stream()
                        .map(Node::pendingRestart)
                        .filter(names -> !names.isEmpty())
                        .distinct()
                        .map(names ->
                                "restart pending on %s: %s; run pgbaton restart"
                                        .formatted(
                                                names(
                                                        nodes.stream()
                                                                .filter(n ->
                                                                        n.pendingRestart()
                                                                                .equals(names))),
                                                String.join(", ", names)));
        Stream<String> unknown =
                nodes.stream()
                        .filter(node -> node.unknown() != null)
                        .map(node ->
                                "not checked on %s: %s".formatted(node.node(), node.unknown()));
        return Stream.of(driftLines().stream(), pending, unknown).flatMap(lines -> lines).toList();
    }

    private static String names(Stream<Node> nodes) {
        return String.join(", ", nodes.map(Node::node).toList());
    }
}
