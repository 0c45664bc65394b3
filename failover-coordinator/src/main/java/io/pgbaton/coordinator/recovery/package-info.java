/**
 * The steps of a failover or switchover (docs/design/failover.md): the changes made on each node,
 * their order, and the proofs that they require.
 */
@NullMarked
package io.pgbaton.coordinator.recovery;

import org.jspecify.annotations.NullMarked;
