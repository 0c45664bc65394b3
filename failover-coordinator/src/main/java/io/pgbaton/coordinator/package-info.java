/**
 * The failover-coordinator service, which detects the failure of a primary and decides on
 * promotions while it holds an etcd lease.
 */
@NullMarked
package io.pgbaton.coordinator;

import org.jspecify.annotations.NullMarked;
