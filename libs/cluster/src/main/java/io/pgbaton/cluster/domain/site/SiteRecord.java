package io.pgbaton.cluster.domain.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Rejoin;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of the two sites as one site's decider has recorded it. Successor deciders and {@code
 * pgbaton node prepare} base their decisions on it (docs/design/failover.md, "Two sites").
 *
 * @param replacedIn the latest epoch of the other site that was seen while this site was active
 * @param witnesses the start time of each node's server, as of when this site last knew that it was
 *     active; a server that is still running since then proves that the site had no complete outage
 * @param left for each node that does not replicate from the other site yet, where that site
 *     branched off the timeline history that the node may still be on
 * @param astray the local standbys that cannot replicate from the remote primary with their current
 *     data
 */
public record SiteRecord(
        Epoch replacedIn,
        Map<String, String> witnesses,
        Map<String, BranchPoint> left,
        Map<String, Rejoin.How> astray) {
    /** The record of a site that has not recorded anything yet. */
    public static final SiteRecord NONE = new SiteRecord(Epoch.NONE, Map.of(), Map.of(), Map.of());

    /**
     * The point at which the other site branched off this site's timeline history.
     *
     * @param epoch the other site's epoch in which this site became the standby site
     * @param forced true unless this site is known to have handed over in a planned site switchover
     */
    public record BranchPoint(Epoch epoch, Fork fork, boolean forced) {}

    public SiteRecord {
        witnesses = Collections.unmodifiableSortedMap(new TreeMap<>(witnesses));
        left = Collections.unmodifiableSortedMap(new TreeMap<>(left));
        astray = Collections.unmodifiableSortedMap(new TreeMap<>(astray));
    }

    public SiteRecord replaced(Epoch epoch) {
        return new SiteRecord(epoch, witnesses, left, astray);
    }

    public SiteRecord witnessedBy(Map<String, String> starts) {
        return new SiteRecord(replacedIn, starts, left, astray);
    }

    /**
     * Returns a copy of this record with a branch point for the given nodes. A node that has not
     * rejoined since an earlier change of site keeps its earlier branch point.
     */
    public SiteRecord withBranchPoint(Collection<String> nodes, BranchPoint where) {
        Map<String, BranchPoint> all = new TreeMap<>(left);
        nodes.forEach(node -> all.putIfAbsent(node, where));
        return new SiteRecord(replacedIn, witnesses, all, astray);
    }

    public SiteRecord withAstray(Map<String, Rejoin.How> nodes) {
        return new SiteRecord(replacedIn, witnesses, left, nodes);
    }

    /**
     * Returns a copy of this record after the given nodes have rejoined the active site's timeline
     * history.
     */
    public SiteRecord withRejoined(Collection<String> nodes) {
        Map<String, BranchPoint> remaining = new TreeMap<>(left);
        remaining.keySet().removeAll(nodes);
        return new SiteRecord(replacedIn, witnesses, remaining, astray);
    }

    /**
     * Returns where the other site branched off the timeline history that this node may still be
     * on; empty if the node has rejoined.
     */
    public Optional<BranchPoint> branchPoint(String node) {
        return Optional.ofNullable(left.get(node));
    }

    /**
     * Returns whether a server with the given start time has been running since this site last knew
     * that it was active.
     */
    public boolean isWitness(String node, String started) {
        return started.equals(witnesses.get(node));
    }
}
