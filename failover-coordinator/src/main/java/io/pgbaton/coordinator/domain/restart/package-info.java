/** The checks and the order of a rolling restart. */
@NullMarked
package io.pgbaton.coordinator.domain.restart;

import org.jspecify.annotations.NullMarked;
