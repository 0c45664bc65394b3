/**
 * Simulates hosts with cgroups or process trees, runs processes on them, and controls the network
 * between them.
 */
@NullMarked
package io.pgbaton.lab.host;

import org.jspecify.annotations.NullMarked;
