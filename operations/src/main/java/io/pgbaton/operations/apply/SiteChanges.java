package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the changes that a new spec makes to the cluster's sites. An epoch belongs to one site
 * permanently, and two deciders must never manage the same nodes. Performs no I/O.
 */
final class SiteChanges {
    private SiteChanges() {}

    /**
     * Returns one line for each change to the sites that is not allowed.
     *
     * @param before the current spec
     * @param busy whether a recovery, an in-place restore or a major upgrade is in progress
     */
    static List<String> objections(
            ClusterSpec before, ClusterSpec next, Topology topology, boolean busy) {
        Sites old = before.sites();
        Sites sites = next.sites();
        if (old == null && sites == null) {
            return List.of();
        }
        if (busy && (old == null || sites == null || !names(before).equals(names(next)))) {
            return List.of(
                    "a recovery, a restore or a major upgrade is under way; wait for its end");
        }
        if (sites == null) {
            return before.isFar(topology.primary())
                    ? List.of(
                            "this site follows, and would lead the nodes of the one that serves; take sites out at that one, and stop the services here")
                    : List.of();
        }
        return old == null ? added(next, sites, topology) : changed(before, old, next, sites);
    }

    private static List<String> names(ClusterSpec spec) {
        return spec.farNodes().stream().map(ClusterSpec.Node::name).toList();
    }

    private static List<String> added(ClusterSpec next, Sites sites, Topology topology) {
        List<String> lines = new ArrayList<>();
        if (next.isFar(topology.primary())) {
            lines.add(
                    "%s takes the writes, so this etcd is that of site %s; say --site %2$s"
                            .formatted(topology.primary(), sites.other()));
        } else if (!sites.owns(topology.epoch())) {
            lines.add(
                    "epoch %s belongs to the %s site, and site %s has it; exchange sites.first and sites.second"
                            .formatted(
                                    topology.epoch(),
                                    sites.here().equals(sites.first()) ? "second" : "first",
                                    sites.here()));
        } else {
            topology.voters().stream()
                    .filter(next::isFar)
                    .map(
                            node ->
                                    node
                                            + " votes here, and nodes of the other site do not; write promotable: false for it, apply that, and then this file")
                    .forEach(lines::add);
        }
        return lines;
    }

    private static List<String> changed(
            ClusterSpec before, Sites old, ClusterSpec next, Sites sites) {
        if (!old.first().equals(sites.first()) || !old.second().equals(sites.second())) {
            return List.of(
                    "sites.first is %s and sites.second is %s, and epochs go by that; keep them"
                            .formatted(old.first(), old.second()));
        }
        if (!old.here().equals(sites.here())) {
            return List.of(
                    "this etcd is that of site %s; name the etcd of site %s (--etcd), or leave --site out"
                            .formatted(old.here(), sites.here()));
        }
        return before.allNodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(
                        node ->
                                next.node(node).isPresent()
                                        && next.isFar(node) != before.isFar(node))
                .map(
                        node ->
                                node
                                        + " is to be at the other site; take it out at both sites, and add it under a new name")
                .toList();
    }
}
