/** Buffers the latest events of all topics in memory, and tracks each subscriber's position. */
@NullMarked
package io.pgbaton.gateway.events;

import org.jspecify.annotations.NullMarked;
