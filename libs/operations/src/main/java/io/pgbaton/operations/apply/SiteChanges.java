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
                    "a recovery, a restore or a major upgrade is in progress; wait for it to finish");
        }
        if (sites == null) {
            return before.isRemote(topology.primary())
                    ? List.of(
                            "this is the standby site, and without spec.sites it would manage the active site's nodes; remove spec.sites at the active site, and stop the services here")
                    : List.of();
        }
        return old == null ? added(next, sites, topology) : changed(before, old, next, sites);
    }

    private static List<String> names(ClusterSpec spec) {
        return spec.remoteNodes().stream().map(ClusterSpec.Node::name).toList();
    }

    private static List<String> added(ClusterSpec next, Sites sites, Topology topology) {
        List<String> lines = new ArrayList<>();
        if (next.isRemote(topology.primary())) {
            lines.add(
                    "%s is the primary, so this etcd belongs to site %s; use --site %2$s"
                            .formatted(topology.primary(), sites.other()));
        } else if (!sites.owns(topology.epoch())) {
            lines.add(
                    "epoch %s is reserved for the %s site, but site %s is using it; swap sites.first and sites.second"
                            .formatted(
                                    topology.epoch(),
                                    sites.here().equals(sites.first()) ? "second" : "first",
                                    sites.here()));
        } else {
            topology.voters().stream()
                    .filter(next::isRemote)
                    .map(node ->
                            node
                                    + " is a voter at this site, but nodes of the other site cannot be voters; first apply a file with promotable: false for it, then apply this file")
                    .forEach(lines::add);
        }
        return lines;
    }

    private static List<String> changed(
            ClusterSpec before, Sites old, ClusterSpec next, Sites sites) {
        if (!old.first().equals(sites.first()) || !old.second().equals(sites.second())) {
            return List.of(
                    "sites.first is %s and sites.second is %s; they cannot be changed, because epoch numbers are assigned by that order"
                            .formatted(old.first(), old.second()));
        }
        if (!old.here().equals(sites.here())) {
            return List.of(
                    "this etcd belongs to site %s; connect to the etcd of site %s (--etcd), or omit --site"
                            .formatted(old.here(), sites.here()));
        }
        return before.allNodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(node ->
                        next.node(node).isPresent() && next.isRemote(node) != before.isRemote(node))
                .map(node ->
                        node
                                + " cannot be moved to the other site; remove it at both sites, then add it under a new name")
                .toList();
    }
}
