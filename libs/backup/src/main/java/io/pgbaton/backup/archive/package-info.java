/** WAL archiving: its requirements, its progress, and the WAL that a repository has. */
@NullMarked
package io.pgbaton.backup.archive;

import org.jspecify.annotations.NullMarked;
