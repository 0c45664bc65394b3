/**
 * The reconciliation loop that brings each pool to its declared state, through interfaces to the
 * pool's admin console and include file.
 */
@NullMarked
package io.pgbaton.pools.reconcile;

import org.jspecify.annotations.NullMarked;
