package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A role that connects through a pool to one database of the primary.
 *
 * @param address the address from which the pool connects to servers; null if unknown
 * @param tls whether the pool connects with TLS; null if unknown
 */
public record PoolClient(
        String pool,
        String database,
        String role,
        @Nullable InetAddress address,
        @Nullable Boolean tls) {}
