/** Simulates regions by adding network latency between the hosts of a lab. */
@NullMarked
package io.pgbaton.lab.distance;

import org.jspecify.annotations.NullMarked;
