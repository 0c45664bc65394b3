/** The audit log: who requested an operation, when, why, and its result. */
@NullMarked
package io.pgbaton.operations.audit;

import org.jspecify.annotations.NullMarked;
