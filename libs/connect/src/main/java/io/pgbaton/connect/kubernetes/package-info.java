/** The client for the Kubernetes API, for the services that depend on its library. */
@NullMarked
package io.pgbaton.connect.kubernetes;

import org.jspecify.annotations.NullMarked;
