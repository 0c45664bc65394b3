/**
 * Support for Patroni clusters: reads the cluster state from Patroni, and derives pgbaton's
 * topology and alerts from it.
 */
@NullMarked
package io.pgbaton.coordinator.patroni;

import org.jspecify.annotations.NullMarked;
