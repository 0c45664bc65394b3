/** The {@code pgbaton} command-line tool, with which operators inspect and manage clusters. */
@NullMarked
package io.pgbaton.cli;

import org.jspecify.annotations.NullMarked;
