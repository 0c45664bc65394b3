/** Applies {@code spec.parameters} to the nodes, and reports drift and pending restarts. */
@NullMarked
package io.pgbaton.coordinator.parameters;

import org.jspecify.annotations.NullMarked;
