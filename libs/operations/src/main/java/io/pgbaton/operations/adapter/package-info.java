/** Uses of the etcd client that the interface Store does not cover. */
@NullMarked
package io.pgbaton.operations.adapter;

import org.jspecify.annotations.NullMarked;
