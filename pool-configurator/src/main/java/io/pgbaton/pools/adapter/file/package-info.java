/** The files that the configurator writes: PgBouncer's include file and the pools' hosts file. */
@NullMarked
package io.pgbaton.pools.adapter.file;

import org.jspecify.annotations.NullMarked;
