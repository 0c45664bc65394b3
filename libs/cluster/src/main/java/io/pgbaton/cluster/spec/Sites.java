package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Duration;
import java.util.List;

/**
 * The two data centers of a cluster, as seen from one of them (docs/operate/sites.md).
 *
 * @param first the site whose epochs are in the even thousands
 * @param second the site whose epochs are in the odd thousands
 * @param here the local site, whose etcd stores this file
 * @param maxLag the replication lag of the standby site above which an alert fires
 * @param afterOutage what a site does if it cannot reach the other site after a complete outage
 * @param far the nodes of the other site
 */
public record Sites(
        String first,
        String second,
        String here,
        Duration maxLag,
        AfterOutage afterOutage,
        List<ClusterSpec.Node> far) {
    /** The number of consecutive epochs that belong to one site. */
    private static final long BLOCK = 1000;

    /**
     * The behavior of a site that cannot reach the other site after a complete outage; see {@link
     * Sites#afterOutage}.
     */
    public enum AfterOutage {
        /** Waits until the other site is reachable again or an operator intervenes. */
        WAIT,
        /** Accepts writes, even though the other site may have been made active in the meantime. */
        SERVE
    }

    public Sites {
        far = List.copyOf(far);
    }

    Sites withFar(List<ClusterSpec.Node> nodes) {
        return new Sites(first, second, here, maxLag, afterOutage, nodes);
    }

    /** Returns the name of the remote site. */
    public String other() {
        return here.equals(first) ? second : first;
    }

    /** Returns whether an epoch lies in a range that only this site can start. */
    public boolean owns(Epoch epoch) {
        return (epoch.number() / BLOCK % 2 == 0) == here.equals(first);
    }

    /** Returns this site's first epoch above the given one, which may belong to either site. */
    public Epoch nextEpochAfter(Epoch epoch) {
        Epoch next = epoch.next();
        return owns(next) ? next : new Epoch((next.number() / BLOCK + 1) * BLOCK);
    }

    /**
     * Returns this site's first epoch above all epochs that the other site could have started
     * unnoticed, given the latest epoch known here.
     */
    public Epoch firstEpochAboveUnseen(Epoch known) {
        return new Epoch((known.number() / BLOCK + (owns(known) ? 2 : 1)) * BLOCK);
    }
}
