package io.pgbaton.operations.requests;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.NearestName;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates node names given by the user against the current cluster file. */
public final class DeclaredNodes {

    private DeclaredNodes() {}

    /**
     * Checks that a node is declared in the stored cluster file. If no readable file is stored, any
     * name is accepted and left to later checks.
     *
     * @param node the node's name; null is always accepted
     * @throws RequestFailedException if the cluster file has no such node
     */
    static void require(Store store, String cluster, @Nullable String node) {
        if (node != null) {
            DeclaredFile.of(store, cluster).readIfParsable().ifPresent(spec -> require(spec, node));
        }
    }

    /**
     * Checks that a node is declared in the spec, at this site.
     *
     * @throws RequestFailedException if the cluster file has no such node, or the node is at the
     *     other site
     */
    public static void require(ClusterSpec spec, String node) {
        Sites sites = spec.sites();
        if (sites != null && spec.isRemote(node)) {
            throw RequestFailedException.invalid(
                    "%s is at site %s, but this etcd belongs to site %s; connect to that node's site (--etcd), and use pgbaton site take there to make it the active site"
                            .formatted(node, sites.other(), sites.here()));
        }
        if (spec.node(node).isPresent()) {
            return;
        }
        List<String> known = spec.nodes().stream().map(ClusterSpec.Node::name).toList();
        throw RequestFailedException.invalid(
                "%s is not in the cluster file of %s; %s"
                        .formatted(
                                node,
                                spec.name(),
                                NearestName.to(node, known)
                                        .map(near -> "did you mean " + near + "?")
                                        .orElse(
                                                "the declared nodes are "
                                                        + String.join(", ", known))));
    }
}
