/** The objects that all parts of a decider's term share: the cluster, etcd, alerts and refusals. */
@NullMarked
package io.pgbaton.coordinator.context;

import org.jspecify.annotations.NullMarked;
