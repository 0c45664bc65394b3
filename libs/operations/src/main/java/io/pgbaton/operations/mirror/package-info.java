/** An in-memory cache of etcd, which serves all readers from a single watch. */
@NullMarked
package io.pgbaton.operations.mirror;

import org.jspecify.annotations.NullMarked;
