/**
 * Kubernetes integration: labels the pods, and thereby controls which of them the Services route
 * to.
 */
@NullMarked
package io.pgbaton.coordinator.kubernetes;

import org.jspecify.annotations.NullMarked;
