/** The monitors' latest observations, and simple facts derived from them. */
@NullMarked
package io.pgbaton.coordinator.domain.evidence;

import org.jspecify.annotations.NullMarked;
