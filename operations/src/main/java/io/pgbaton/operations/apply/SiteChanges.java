package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import java.util.ArrayList;
import java.util.List;

/**
 * What speaks against a spec because of what it says of sites: epochs belong to a site for ever,
 * and two deciders must never lead the same nodes. Pure.
 */
final class SiteChanges {
    private SiteChanges() {}

    /**
     * One line for each objection.
     *
     * @param before what is in force
     * @param busy whether a recovery, a restore in place or a major upgrade is under way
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
