/**
 * Checks whether servers are ready for a failover, based on their settings, access rules and WAL
 * retention.
 */
@NullMarked
package io.pgbaton.operations.readiness;

import org.jspecify.annotations.NullMarked;
