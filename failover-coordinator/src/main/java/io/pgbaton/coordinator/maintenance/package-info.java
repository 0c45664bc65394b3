/**
 * Routine maintenance while the primary is healthy: repairs standbys, adapts the quorum rule, and
 * restarts nodes.
 */
@NullMarked
package io.pgbaton.coordinator.maintenance;

import org.jspecify.annotations.NullMarked;
