/** Computes the clusters' statuses and metrics from cached data that all clients share. */
@NullMarked
package io.pgbaton.gateway.status;

import org.jspecify.annotations.NullMarked;
