/**
 * The backup-scheduler service, which takes scheduled backups and verifies them with restore
 * drills.
 */
@NullMarked
package io.pgbaton.scheduler;

import org.jspecify.annotations.NullMarked;
