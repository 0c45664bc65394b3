/** Publishes what others have queued in etcd: audit entries, and the events of a cluster's pods. */
@NullMarked
package io.pgbaton.coordinator.relay;

import org.jspecify.annotations.NullMarked;
