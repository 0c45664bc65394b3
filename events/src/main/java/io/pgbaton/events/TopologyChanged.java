package io.pgbaton.events;

import java.time.Instant;
import java.util.List;

/**
 * Published when a new topology is sealed. The event carries the cluster's new authoritative state
 * in etcd.
 *
 * @param epoch the epoch, a number that increases with each new primary
 * @param primary the node that accepts writes
 * @param timeline the PostgreSQL timeline of that epoch
 * @param voters the standbys that can acknowledge commits
 * @param n how many of the voters must acknowledge a commit
 * @param degraded whether n is below the cluster file's {@code synchronousStandbys}, or a declared
 *     standby is not a voter
 * @param since when the epoch was sealed
 * @param why the reason for this topology
 */
public record TopologyChanged(
        String cluster,
        long epoch,
        String primary,
        int timeline,
        List<String> voters,
        int n,
        boolean degraded,
        Instant since,
        String why)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}
