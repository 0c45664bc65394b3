package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;

/**
 * A pool-configurator's exclusive claim to send commands to a pool. The claim is needed because
 * sending the same command twice would disconnect the pool's clients.
 *
 * @param epoch the epoch whose primary the pool is routed to
 * @param by the pool-configurator that holds the claim
 */
public record ClaimedPool(Epoch epoch, String by, Instant at) {}
