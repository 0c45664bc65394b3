/**
 * Sends and receives events through Kafka: a publisher that never blocks its caller, a consumer
 * that joins no group, and topic creation. Events only report decisions and are not the source of
 * truth, so nothing in this package may delay a decision.
 */
@NullMarked
package io.pgbaton.connect.bus;

import org.jspecify.annotations.NullMarked;
