package io.pgbaton.connect.pcp;

import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.Hosts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Matches the backends of a pgpool-II to the cluster's nodes. Backend numbers cannot be used for
 * this, because administrators count from 1, leave gaps and add nodes later. A backend is matched
 * by, in this order: host and port as written in the cluster file, another name of the same server,
 * a Unix socket on the node's own host, and the node's name in {@code backend_application_name}.
 *
 * @param nodes the cluster's nodes
 * @param backends the backends that pgpool reports
 * @param host the host on which pgpool runs
 * @param addresses returns the numeric addresses of a host, or an empty set if the name does not
 *     resolve
 */
public record KnownBackends(
        List<Node> nodes,
        List<Backend> backends,
        String host,
        Function<String, Set<String>> addresses) {

    public KnownBackends {
        nodes = List.copyOf(nodes);
        backends = List.copyOf(backends);
    }

    /**
     * Returns the node that a backend refers to, or empty if it is not one of the cluster's nodes.
     */
    public Optional<Node> node(Backend backend) {
        return found(node ->
                        Hosts.normalizedEndpoint(node.endpoint())
                                .equals(Hosts.normalizedEndpoint(backend.endpoint())))
                .or(() -> found(node -> sameServer(node, backend)))
                .or(() -> found(node -> node.name().equals(backend.application())));
    }

    /**
     * Returns a message, with a remedy where there is one, for each missing, duplicate, detached or
     * unknown backend. The list is empty if there is no such problem.
     */
    public List<String> problems() {
        List<String> remarks = new ArrayList<>();
        for (Node node : nodes) {
            List<Backend> same =
                    backends.stream()
                            .filter(b -> node(b).filter(node::equals).isPresent())
                            .toList();
            if (same.isEmpty()) {
                remarks.add(
                        "pgpool.conf has no backend %s (%s); add it with the host and port from the cluster file, and reload pgpool"
                                .formatted(node.endpoint(), node.name()));
            } else if (same.size() > 1) {
                remarks.add(
                        "pgpool's backends %s all point to %s; keep only one of them"
                                .formatted(
                                        same.stream()
                                                .map(b -> String.valueOf(b.id()))
                                                .collect(Collectors.joining(" and ")),
                                        node.name()));
            }
        }
        for (Backend backend : backends) {
            Optional<Node> node = node(backend);
            if (node.isPresent() && !backend.attached() && !backend.optional()) {
                remarks.add("pgpool has detached " + node.get().name());
            } else if (node.isEmpty()) {
                remarks.add(
                        "pgpool's backend %d (%s) is not a node in the cluster file, and will not be used after a failover or switchover"
                                .formatted(backend.id(), backend.endpoint()));
            }
        }
        return remarks;
    }

    private Optional<Node> found(Predicate<Node> same) {
        return nodes.stream().filter(same).findFirst();
    }

    private boolean sameServer(Node node, Backend backend) {
        if (node.port() != backend.port()) {
            return false;
        }
        return !Collections.disjoint(
                resolved(node.host()), resolved(backend.local() ? host : backend.host()));
    }

    /**
     * Resolves a name, and replaces a loopback result with the addresses of pgpool's host. A host's
     * own name often resolves to a loopback address there, as Debian's installer sets it up.
     */
    private Set<String> resolved(String name) {
        Set<String> found = addresses.apply(name);
        return !found.contains(name) && found.stream().anyMatch(Hosts::loopback)
                ? addresses.apply(host)
                : found;
    }
}
