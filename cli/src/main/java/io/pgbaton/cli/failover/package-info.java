/** {@code pgbaton failover --force}: forces a failover when the automatic one is refused. */
@NullMarked
package io.pgbaton.cli.failover;

import org.jspecify.annotations.NullMarked;
