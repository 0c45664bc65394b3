/** Decisions for a cluster with two sites. */
@NullMarked
package io.pgbaton.coordinator.domain.site;

import org.jspecify.annotations.NullMarked;
