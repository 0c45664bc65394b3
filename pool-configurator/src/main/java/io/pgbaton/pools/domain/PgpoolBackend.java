package io.pgbaton.pools.domain;

/**
 * A cluster node as a backend of a pgpool-II.
 *
 * @param id the backend's number in pgpool.conf
 * @param node the node's name in the cluster file
 * @param attached whether pgpool uses the backend
 */
public record PgpoolBackend(int id, String node, boolean attached) {}
