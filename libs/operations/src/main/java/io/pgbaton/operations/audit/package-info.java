/** The audit log, which records each operation and its result (docs/audit.md). */
@NullMarked
package io.pgbaton.operations.audit;

import org.jspecify.annotations.NullMarked;
