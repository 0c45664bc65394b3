/**
 * The decider's logic: the verdict, the quorum checks and the choice of a candidate. The code has
 * no side effects; it takes records and times, and returns records.
 */
@NullMarked
package io.pgbaton.coordinator.domain;

import org.jspecify.annotations.NullMarked;
