/**
 * The health-monitor's logic: classifying a probe's result, measuring runs of the same outcome, and
 * scheduling the probes of a node and of its cluster's other nodes. Uses no framework and no I/O.
 */
@NullMarked
package io.pgbaton.monitor.domain;

import org.jspecify.annotations.NullMarked;
