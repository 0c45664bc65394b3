/** Adapters that connect the decider to Kafka, the health-monitors and etcd. */
@NullMarked
package io.pgbaton.coordinator.adapter;

import org.jspecify.annotations.NullMarked;
