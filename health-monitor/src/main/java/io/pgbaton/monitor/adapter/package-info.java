/**
 * The health-monitor's interfaces to the clock and the pools. The subpackages contact the servers.
 */
@NullMarked
package io.pgbaton.monitor.adapter;

import org.jspecify.annotations.NullMarked;
