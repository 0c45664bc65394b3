/**
 * Derives the status of a resource, and the next step of a rollout. Does not contact any server.
 */
@NullMarked
package io.pgbaton.operator.status;

import org.jspecify.annotations.NullMarked;
