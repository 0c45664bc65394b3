/**
 * Submits operators' requests to the control plane through etcd: validates them, stores them, and
 * waits for their results.
 */
@NullMarked
package io.pgbaton.operations.requests;

import org.jspecify.annotations.NullMarked;
