/**
 * Decides which pods share a host or a zone, what that means for a failover, and which should move.
 */
@NullMarked
package io.pgbaton.operator.placement;

import org.jspecify.annotations.NullMarked;
