/** The backup tools, pgBackRest and WAL-G. */
@NullMarked
package io.pgbaton.backup.tool;

import org.jspecify.annotations.NullMarked;
