/** The {@code demo}, {@code lab}, {@code bench} and {@code chaos} commands. */
@NullMarked
package io.pgbaton.lab.command;

import org.jspecify.annotations.NullMarked;
