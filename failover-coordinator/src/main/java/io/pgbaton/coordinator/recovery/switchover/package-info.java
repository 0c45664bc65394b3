/** The steps that only a planned switchover has: pausing the pools, and halting writes. */
@NullMarked
package io.pgbaton.coordinator.recovery.switchover;

import org.jspecify.annotations.NullMarked;
