package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a site's decider has found out of the two sites, and that its successor and {@code pgbaton
 * node prepare} go by (docs/failover.md, "Two sites").
 *
 * @param replacedIn the newest epoch of the other site that was seen while this one served
 * @param witnesses node to when its server started, as of when this site last knew that it serves:
 *     one that still runs since then shows that the site was not down as a whole
 * @param left node to where the other site has left the line that it may still be on, until it
 *     follows
 * @param astray standbys here that cannot follow the far primary with the data they have
 */
public record SiteRecord(
        Epoch replacedIn,
        Map<String, String> witnesses,
        Map<String, Left> left,
        Map<String, Rejoin.How> astray) {
    /** Of a site that has found out nothing yet. */
    public static final SiteRecord NONE = new SiteRecord(Epoch.NONE, Map.of(), Map.of(), Map.of());

    /**
     * Where the other site has left this site's line.
     *
     * @param epoch of the other site, in which this one began to follow
     * @param forced whether this site is not known to have handed the writes over
     */
    public record Left(Epoch epoch, Fork fork, boolean forced) {}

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

    /** A node that has not returned from an earlier time is still where it was left then. */
    public SiteRecord leaving(Collection<String> nodes, Left where) {
        Map<String, Left> all = new TreeMap<>(left);
        nodes.forEach(node -> all.putIfAbsent(node, where));
        return new SiteRecord(replacedIn, witnesses, all, astray);
    }

    public SiteRecord withAstray(Map<String, Rejoin.How> nodes) {
        return new SiteRecord(replacedIn, witnesses, left, nodes);
    }

    /** This record once these nodes are on the line that is served. */
    public SiteRecord returned(Collection<String> nodes) {
        Map<String, Left> away = new TreeMap<>(left);
        away.keySet().removeAll(nodes);
        return new SiteRecord(replacedIn, witnesses, away, astray);
    }

    /** Where the line was left that this node may still be on; empty where it has returned. */
    public Optional<Left> leftBehind(String node) {
        return Optional.ofNullable(left.get(node));
    }

    /** Whether a server that started then has run since this site last knew that it serves. */
    public boolean isWitness(String node, String started) {
        return started.equals(witnesses.get(node));
    }
}
