/** The stored state of an in-place restore. */
@NullMarked
package io.pgbaton.cluster.domain.restore;

import org.jspecify.annotations.NullMarked;
