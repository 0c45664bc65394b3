/** Runs a failover under load, from injecting the failure to counting the lost writes. */
@NullMarked
package io.pgbaton.lab.drill;

import org.jspecify.annotations.NullMarked;
