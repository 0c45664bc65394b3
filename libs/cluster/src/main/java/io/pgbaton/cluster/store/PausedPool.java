package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;

/**
 * The confirmation that a pool has paused for an epoch that is not sealed yet: its clients are
 * queued, and its last transaction has ended.
 *
 * @param epoch the epoch of the open journal
 * @param by the pool-configurator that confirmed the pause
 */
public record PausedPool(Epoch epoch, String by, Instant at) {}
