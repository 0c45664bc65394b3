/** Monitors pgpool-II through PCP. */
@NullMarked
package io.pgbaton.monitor.adapter.pgpool;

import org.jspecify.annotations.NullMarked;
