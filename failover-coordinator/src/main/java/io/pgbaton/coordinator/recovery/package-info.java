/**
 * The steps of a failover or switchover (docs/failover.md): the changes made on each node, their
 * order, and the proofs that they require.
 */
@NullMarked
package io.pgbaton.coordinator.recovery;

import org.jspecify.annotations.NullMarked;
