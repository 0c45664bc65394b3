package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;

/**
 * The latest epoch that was applied to a pool. It never decreases (I7).
 *
 * @param target the {@code host:port} to which the pool routes writes
 */
public record AppliedPool(Epoch epoch, String target, String by, Instant at) {}
