/** {@code pgbaton switchover}: requests a planned switchover and waits for its result. */
@NullMarked
package io.pgbaton.cli.switchover;

import org.jspecify.annotations.NullMarked;
