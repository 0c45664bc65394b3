/** Runs the cluster file's commands for a node's host. */
@NullMarked
package io.pgbaton.coordinator.recovery.host;

import org.jspecify.annotations.NullMarked;
