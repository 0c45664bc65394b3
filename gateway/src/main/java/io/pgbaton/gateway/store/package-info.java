/** An in-memory cache of etcd, which serves all clients from a single watch. */
@NullMarked
package io.pgbaton.gateway.store;

import org.jspecify.annotations.NullMarked;
