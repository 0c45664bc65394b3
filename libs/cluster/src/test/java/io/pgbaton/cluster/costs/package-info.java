/** Measures the CPU time and elapsed time of tests. */
@NullMarked
package io.pgbaton.cluster.costs;

import org.jspecify.annotations.NullMarked;
