/**
 * Decides from the state in etcd how a node may start. {@code pgbaton node prepare} carries out
 * these decisions.
 */
@NullMarked
package io.pgbaton.operations.rejoin;

import org.jspecify.annotations.NullMarked;
