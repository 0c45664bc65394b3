/** {@code pgbaton apply}: stores a cluster file or an alert receiver, and waits for the result. */
@NullMarked
package io.pgbaton.cli.apply;

import org.jspecify.annotations.NullMarked;
