package io.pgbaton.cluster.domain;

import java.time.Instant;

/**
 * The permanent record of {@code pgbaton apply --trust}: an operator vouched for the server at an
 * address.
 *
 * @param address {@code host:port}
 */
public record IdentityOverride(
        String node, String address, String author, String reason, Instant at) {}
