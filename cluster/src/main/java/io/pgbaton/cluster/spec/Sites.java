package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Duration;
import java.util.List;

/**
 * The two data centres of a cluster, as one of them sees them (docs/sites.md).
 *
 * @param first the site whose epochs are in even thousands
 * @param second the one whose epochs are in odd thousands
 * @param here the one whose etcd has this file
 * @param maxLag how old the data of the site that follows may be before a person is called
 * @param afterOutage what a site does that was down as a whole, and cannot ask the other
 * @param far the nodes of the other site
 */
public record Sites(
        String first,
        String second,
        String here,
        Duration maxLag,
        AfterOutage afterOutage,
        List<ClusterSpec.Node> far) {
    /** So many epochs in a row belong to one site. */
    private static final long BLOCK = 1000;

    /** See {@link Sites#afterOutage}. */
    public enum AfterOutage {
        /** For the link, or for a person. */
        WAIT,
        /** Also where the other site was told to serve meanwhile. */
        SERVE
    }

    public Sites {
        far = List.copyOf(far);
    }

    Sites withFar(List<ClusterSpec.Node> nodes) {
        return new Sites(first, second, here, maxLag, afterOutage, nodes);
    }

    /** The site that is not here. */
    public String other() {
        return here.equals(first) ? second : first;
    }

    /** Whether only this site can have begun an epoch. */
    public boolean owns(Epoch epoch) {
        return (epoch.number() / BLOCK % 2 == 0) == here.equals(first);
    }

    /** This site's first epoch above another, whoever owns that. */
    public Epoch after(Epoch epoch) {
        Epoch next = epoch.next();
        return owns(next) ? next : new Epoch((next.number() / BLOCK + 1) * BLOCK);
    }

    /**
     * This site's first epoch above all that the other site can have begun without a word, while
     * this one knew of no later one than this.
     */
    public Epoch beyond(Epoch known) {
        return new Epoch((known.number() / BLOCK + (owns(known) ? 2 : 1)) * BLOCK);
    }
}
