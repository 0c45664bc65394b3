package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A role whose sessions a pool carries to one database of the primary.
 *
 * @param address the pool's own, as it connects to servers; null: unknown
 * @param tls whether it connects with TLS; null: unknown
 */
public record PoolClient(
        String pool,
        String database,
        String role,
        @Nullable InetAddress address,
        @Nullable Boolean tls) {}
