/** Access to pgpool-II, through PCP and through SQL sessions that pgpool routes. */
@NullMarked
package io.pgbaton.pools.adapter.pgpool;

import org.jspecify.annotations.NullMarked;
