/**
 * The health-monitor, which probes nodes, pools and etcd from one vantage and publishes its
 * observations. This package wires up, starts and stops its parts.
 */
@NullMarked
package io.pgbaton.monitor;

import org.jspecify.annotations.NullMarked;
