/**
 * The Kubernetes operator: creates the objects of each BatonCluster resource, and reports its
 * status. It never chooses a primary.
 */
@NullMarked
package io.pgbaton.operator;

import org.jspecify.annotations.NullMarked;
