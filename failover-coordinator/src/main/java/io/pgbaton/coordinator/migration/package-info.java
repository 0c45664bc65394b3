/** Moves a cluster between Patroni and pgbaton (docs/design/failover.md, "Migration"). */
@NullMarked
package io.pgbaton.coordinator.migration;

import org.jspecify.annotations.NullMarked;
