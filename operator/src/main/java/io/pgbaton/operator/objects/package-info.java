/**
 * Computes the Kubernetes objects and the cluster file of a resource. Does not contact any server.
 */
@NullMarked
package io.pgbaton.operator.objects;

import org.jspecify.annotations.NullMarked;
