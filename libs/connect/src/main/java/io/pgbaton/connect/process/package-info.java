/** Runs external programs. */
@NullMarked
package io.pgbaton.connect.process;

import org.jspecify.annotations.NullMarked;
