/** The command {@code pgbaton cluster}. */
@NullMarked
package io.pgbaton.cli.cluster;

import org.jspecify.annotations.NullMarked;
