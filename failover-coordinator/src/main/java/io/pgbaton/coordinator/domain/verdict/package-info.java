/** Decides from the evidence whether the primary has failed. */
@NullMarked
package io.pgbaton.coordinator.domain.verdict;

import org.jspecify.annotations.NullMarked;
