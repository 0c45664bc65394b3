/** Probes PostgreSQL nodes and writes the heartbeat, using the {@code NodeDialer} interface. */
@NullMarked
package io.pgbaton.monitor.adapter.postgres;

import org.jspecify.annotations.NullMarked;
