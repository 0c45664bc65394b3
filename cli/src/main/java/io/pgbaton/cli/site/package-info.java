/** Shows the two sites of a cluster, and moves the writes between them. */
@NullMarked
package io.pgbaton.cli.site;

import org.jspecify.annotations.NullMarked;
