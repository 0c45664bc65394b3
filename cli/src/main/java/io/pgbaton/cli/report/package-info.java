/** {@code pgbaton report}: writes a support bundle without secrets. */
@NullMarked
package io.pgbaton.cli.report;

import org.jspecify.annotations.NullMarked;
