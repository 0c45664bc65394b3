/**
 * Runs the backups and drills that are due, one at a time, while this scheduler is the leader for
 * the cluster.
 */
@NullMarked
package io.pgbaton.scheduler.work;

import org.jspecify.annotations.NullMarked;
