/** The client for the Kubernetes API. */
@NullMarked
package io.pgbaton.kubernetes;

import org.jspecify.annotations.NullMarked;
