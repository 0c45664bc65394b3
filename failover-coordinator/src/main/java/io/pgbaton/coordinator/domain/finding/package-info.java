/**
 * Derives findings, the ongoing problems that an operator should know about, from the evidence. The
 * code has no side effects.
 */
@NullMarked
package io.pgbaton.coordinator.domain.finding;

import org.jspecify.annotations.NullMarked;
