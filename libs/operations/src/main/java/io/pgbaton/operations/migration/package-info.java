/** The stored state of a migration between Patroni and pgbaton, and its cluster files. */
@NullMarked
package io.pgbaton.operations.migration;

import org.jspecify.annotations.NullMarked;
