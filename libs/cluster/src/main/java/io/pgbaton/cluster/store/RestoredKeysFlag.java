package io.pgbaton.cluster.store;

import java.time.Instant;

/**
 * A flag that a cluster's etcd keys come from an older copy. Their epochs and quorum rules may be
 * outdated, so no decision is based on them until an operator consents.
 *
 * @param author the user who restored the keys, or the coordinator that detected the older data
 * @param saved the age of the keys: when their backup file, or else their topology, was written
 */
public record RestoredKeysFlag(String author, Instant at, Instant saved) {}
