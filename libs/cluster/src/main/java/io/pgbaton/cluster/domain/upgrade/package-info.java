/** The stored state of a major upgrade. */
@NullMarked
package io.pgbaton.cluster.domain.upgrade;

import org.jspecify.annotations.NullMarked;
