/**
 * Parses the state that Patroni publishes about its cluster, and finds conditions that would
 * prevent a failover.
 */
@NullMarked
package io.pgbaton.operations.patroni;

import org.jspecify.annotations.NullMarked;
