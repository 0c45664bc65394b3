/** The queue in etcd for the events of services that have no access to Kafka. */
@NullMarked
package io.pgbaton.cluster.relay;

import org.jspecify.annotations.NullMarked;
