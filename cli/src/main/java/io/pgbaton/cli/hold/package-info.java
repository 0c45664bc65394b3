/** {@code pgbaton hold} and {@code release}: suspend and resume automatic failover. */
@NullMarked
package io.pgbaton.cli.hold;

import org.jspecify.annotations.NullMarked;
