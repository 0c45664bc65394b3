/** Chooses the timeline and the backup of a restore from the contents of a repository. */
@NullMarked
package io.pgbaton.backup.plan;

import org.jspecify.annotations.NullMarked;
