/**
 * Addresses, credentials and TLS settings for connecting to etcd, Kafka, PostgreSQL and pgbaton's
 * services, as value types.
 */
@NullMarked
package io.pgbaton.cluster.access;

import org.jspecify.annotations.NullMarked;
