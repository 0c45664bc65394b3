/**
 * Takes, restores and verifies a cluster's backups with pgBackRest or WAL-G, and checks WAL
 * archiving.
 */
@NullMarked
package io.pgbaton.backup;

import org.jspecify.annotations.NullMarked;
