/**
 * The interface to etcd, which holds pgbaton's authoritative state: typed keys, guarded
 * transactions, leases and watches.
 */
@NullMarked
package io.pgbaton.cluster.store;

import org.jspecify.annotations.NullMarked;
