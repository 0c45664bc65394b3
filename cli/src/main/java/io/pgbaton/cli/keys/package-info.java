/** {@code pgbaton keys}: saves pgbaton's etcd keys to a file, and restores them. */
@NullMarked
package io.pgbaton.cli.keys;

import org.jspecify.annotations.NullMarked;
