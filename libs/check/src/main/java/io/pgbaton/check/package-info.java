/**
 * Implements {@code pgbaton check}, which uses read-only queries to report what a failover of any
 * cluster would do today.
 */
@NullMarked
package io.pgbaton.check;

import org.jspecify.annotations.NullMarked;
