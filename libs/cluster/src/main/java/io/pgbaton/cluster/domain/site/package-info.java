/** The stored state of a cluster with two sites. */
@NullMarked
package io.pgbaton.cluster.domain.site;

import org.jspecify.annotations.NullMarked;
