/**
 * Injects faults into lab processes at exact points in the code, which a signal from outside could
 * not hit reliably.
 */
@NullMarked
package io.pgbaton.lab.fault;

import org.jspecify.annotations.NullMarked;
