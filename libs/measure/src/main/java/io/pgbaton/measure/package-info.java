/**
 * Measures the impact of a planned switchover on clients, by writing through the endpoint that they
 * use.
 */
@NullMarked
package io.pgbaton.measure;

import org.jspecify.annotations.NullMarked;
