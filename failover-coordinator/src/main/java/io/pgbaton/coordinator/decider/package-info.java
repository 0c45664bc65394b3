/**
 * The decider: its election, its term, and the rounds in which it checks and maintains a cluster.
 */
@NullMarked
package io.pgbaton.coordinator.decider;

import org.jspecify.annotations.NullMarked;
