package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a site's decider has found out of the two sites, and that its successor and {@code pgbaton
 * node prepare} go by (docs/failover.md, "Two sites").
 *
 * @param replacedIn the newest epoch of the other site that was seen while this one served
 * @param witnesses node to when its server started, as of when this site last knew that it serves:
 *     one that still runs since then shows that the site was not down as a whole
 * @param left what this site's nodes may have beyond the line that is served now; null: nothing
 * @param astray standbys here that cannot follow the far primary with the data they have
 */
public record SiteRecord(
        Epoch replacedIn,
        Map<String, String> witnesses,
        @Nullable Left left,
        Map<String, Rejoin.How> astray) {
    /** Of a site that has found out nothing yet. */
    public static final SiteRecord NONE = new SiteRecord(Epoch.NONE, Map.of(), null, Map.of());

    /**
     * Where the other site has left this site's line.
     *
     * @param epoch the last one in which this site served
     * @param forced whether this site had not handed the writes over
     * @param nodes those that have not followed the new line yet
     */
    public record Left(Epoch epoch, Fork fork, boolean forced, SortedSet<String> nodes) {
        public Left {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }
    }

    public SiteRecord {
        witnesses = Collections.unmodifiableSortedMap(new TreeMap<>(witnesses));
        astray = Collections.unmodifiableSortedMap(new TreeMap<>(astray));
    }

    public SiteRecord replaced(Epoch epoch) {
        return new SiteRecord(epoch, witnesses, left, astray);
    }

    public SiteRecord witnessedBy(Map<String, String> starts) {
        return new SiteRecord(replacedIn, starts, left, astray);
    }

    public SiteRecord leaving(Left where) {
        return new SiteRecord(replacedIn, witnesses, where, astray);
    }

    public SiteRecord withAstray(Map<String, Rejoin.How> nodes) {
        return new SiteRecord(replacedIn, witnesses, left, nodes);
    }

    /** This record once these nodes are on the line that is served. */
    public SiteRecord returned(Collection<String> nodes) {
        if (left == null) {
            return this;
        }
        SortedSet<String> away = new TreeSet<>(left.nodes());
        away.removeAll(nodes);
        return new SiteRecord(
                replacedIn,
                witnesses,
                away.isEmpty() ? null : new Left(left.epoch(), left.fork(), left.forced(), away),
                astray);
    }

    /** Where the line was left that this node may still be on; empty where it has returned. */
    public Optional<Left> leftBehind(String node) {
        return Optional.ofNullable(left).filter(where -> where.nodes().contains(node));
    }

    /** Whether a server that started then has run since this site last knew that it serves. */
    public boolean isWitness(String node, String started) {
        return started.equals(witnesses.get(node));
    }
}
