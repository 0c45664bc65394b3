/** The commands that move a cluster between Patroni and pgbaton. */
@NullMarked
package io.pgbaton.cli.migrate;

import org.jspecify.annotations.NullMarked;
