/**
 * The decider's state in etcd: the journal, the epochs, the topology and the operators' requests.
 * Every write is fenced by the decider's election. This package contains no failover or switchover
 * logic.
 */
@NullMarked
package io.pgbaton.coordinator.journal;

import org.jspecify.annotations.NullMarked;
