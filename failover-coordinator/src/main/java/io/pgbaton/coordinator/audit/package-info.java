/** Completes the entries of the audit log, and publishes them as events. */
@NullMarked
package io.pgbaton.coordinator.audit;

import org.jspecify.annotations.NullMarked;
