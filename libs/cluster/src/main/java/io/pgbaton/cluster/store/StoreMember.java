package io.pgbaton.cluster.store;

/**
 * The status that an etcd member reports about itself, which is available even without a quorum.
 *
 * @param name the member's endpoint, as in {@link Store.StoreHealth}
 * @param size the size of its database file, in bytes
 * @param quota the database size at which it stops accepting writes, in bytes; 0 if not reported
 * @param learner whether it is a non-voting learner
 * @param full whether its quota is exhausted, in which case the whole etcd cluster rejects writes
 * @param corrupt whether its data differs from the other members', in which case the etcd cluster
 *     serves no requests
 */
public record StoreMember(
        String name, long size, long quota, boolean learner, boolean full, boolean corrupt) {

    /** The percentage of the quota at which operators are warned. */
    private static final int QUOTA_WARNING_PERCENT = 80;

    /** Returns whether the member's database is close to its quota, but not yet full. */
    public boolean nearQuota() {
        return !full && quota > 0 && size / (double) quota * 100 >= QUOTA_WARNING_PERCENT;
    }
}
