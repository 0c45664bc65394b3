/** Sleeping, polling and repeating. */
@NullMarked
package io.pgbaton.cluster.time;

import org.jspecify.annotations.NullMarked;
