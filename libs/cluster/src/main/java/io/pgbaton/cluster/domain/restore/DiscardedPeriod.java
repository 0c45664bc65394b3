package io.pgbaton.cluster.domain.restore;

import java.time.Instant;

/**
 * A period whose commits were discarded by an in-place restore (PITR). They remain in the backup
 * repository, on the timeline that the cluster had during that period.
 *
 * @param after the recovery target time of the restore
 * @param until when the cluster resumed service with the restored data
 */
public record DiscardedPeriod(int timeline, Instant after, Instant until) {}
