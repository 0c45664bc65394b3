/**
 * The events that pgbaton's services publish through Kafka, for each other and for external
 * consumers.
 *
 * <p>This module consists of plain records, uses no framework and targets Java 17, so that other
 * programs can depend on it. The JSON Schemas under {@code META-INF/pgbaton/schemas} and the
 * AsyncAPI document are generated from these records.
 */
@NullMarked
package io.pgbaton.events;

import org.jspecify.annotations.NullMarked;
