package io.pgbaton.cluster.domain;

import java.time.Instant;

/**
 * The permanent record of one use of {@code pgbaton apply --trust}, by which an operator confirmed
 * the identity of the server at an address.
 *
 * @param address {@code host:port}
 */
public record IdentityOverride(
        String node, String address, String author, String reason, Instant at) {}
