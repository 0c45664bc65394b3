/** The audit log, which records each operation and its result (docs/operate/monitoring.md). */
@NullMarked
package io.pgbaton.operations.audit;

import org.jspecify.annotations.NullMarked;
