/** The configurator's HTTP endpoints: pool status, health and metrics. */
@NullMarked
package io.pgbaton.pools.adapter.http;

import org.jspecify.annotations.NullMarked;
