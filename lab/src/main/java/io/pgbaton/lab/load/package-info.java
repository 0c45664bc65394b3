/** Clients that write continuously and record errors, write gaps and lost writes. */
@NullMarked
package io.pgbaton.lab.load;

import org.jspecify.annotations.NullMarked;
