/** A cluster at two sites: its file, its clients, and the moves between them. */
@NullMarked
package io.pgbaton.lab.sites;

import org.jspecify.annotations.NullMarked;
