/** {@code pgbaton site}: shows the two sites of a cluster, and changes which one is active. */
@NullMarked
package io.pgbaton.cli.site;

import org.jspecify.annotations.NullMarked;
