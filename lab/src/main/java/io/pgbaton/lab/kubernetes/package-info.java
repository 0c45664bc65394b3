/** Runs pgbaton on a real Kubernetes cluster, with clients that write, and makes its nodes fail. */
@NullMarked
package io.pgbaton.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
