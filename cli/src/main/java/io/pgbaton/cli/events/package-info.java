/** {@code pgbaton events}: prints events from Kafka as text lines or CloudEvents. */
@NullMarked
package io.pgbaton.cli.events;

import org.jspecify.annotations.NullMarked;
