/** Completes the entries of the audit log, and publishes them as events. */
@NullMarked
package io.pgbaton.coordinator.relay;

import org.jspecify.annotations.NullMarked;
