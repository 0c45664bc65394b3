/** Handles operators' requests: switchovers, forced failovers and in-place restores. */
@NullMarked
package io.pgbaton.coordinator.requests;

import org.jspecify.annotations.NullMarked;
