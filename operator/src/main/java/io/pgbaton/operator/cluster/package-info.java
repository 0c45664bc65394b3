/** Creates, changes and deletes the cluster of one resource. */
@NullMarked
package io.pgbaton.operator.cluster;

import org.jspecify.annotations.NullMarked;
