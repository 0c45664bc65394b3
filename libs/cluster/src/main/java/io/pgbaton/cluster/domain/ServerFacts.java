package io.pgbaton.cluster.domain;

/**
 * The facts that a server reports on a new connection, by which pgbaton identifies it before using
 * that connection.
 *
 * @param system the system identifier
 * @param timeline the timeline that a primary writes on; 0 on a standby
 * @param waitsForStandbys whether {@code synchronous_standby_names} is set
 * @param promised the epoch of the promise that the server has loaded
 */
public record ServerFacts(
        ServerInstance instance,
        String system,
        boolean standby,
        int timeline,
        boolean waitsForStandbys,
        Epoch promised) {}
