/**
 * The etcd implementation of the {@code Store} interface: one gRPC channel per member, a deadline
 * on every call, reads that are hedged across members, and watches that run on several members at
 * once.
 *
 * <p>The stubs come from jetcd, which generates them from etcd's own .proto files. The client
 * around them is pgbaton's own, because a failover depends on how calls behave when a member or the
 * leader fails.
 */
@NullMarked
package io.pgbaton.connect.etcd;

import org.jspecify.annotations.NullMarked;
