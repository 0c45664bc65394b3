/** Checks whether the standbys are ready for a failover. */
@NullMarked
package io.pgbaton.coordinator.readiness;

import org.jspecify.annotations.NullMarked;
