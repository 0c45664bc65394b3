/**
 * A test cluster of real servers on one machine, on simulated hosts that can be killed, frozen,
 * disconnected and restarted.
 */
@org.jspecify.annotations.NullMarked
package io.pgbaton.lab;
