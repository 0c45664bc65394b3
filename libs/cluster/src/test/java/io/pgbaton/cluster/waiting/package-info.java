/** Configures how long tests wait for a condition. */
@NullMarked
package io.pgbaton.cluster.waiting;

import org.jspecify.annotations.NullMarked;
