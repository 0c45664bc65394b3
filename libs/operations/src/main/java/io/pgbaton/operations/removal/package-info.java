/** Stops managing a cluster, and leaves its nodes able to run without etcd. */
@NullMarked
package io.pgbaton.operations.removal;

import org.jspecify.annotations.NullMarked;
