/**
 * The value types that describe a cluster: LSN, timeline, epoch, promise, quorum rule, topology and
 * journal. They perform no I/O and depend on no framework.
 */
@NullMarked
package io.pgbaton.cluster.domain;

import org.jspecify.annotations.NullMarked;
