/** {@code pgbaton check}: reports what a failover of any PostgreSQL cluster would do. */
@NullMarked
package io.pgbaton.cli.check;

import org.jspecify.annotations.NullMarked;
