/** The custom resource BatonCluster. Its schema, defaults and descriptions are in the chart. */
@NullMarked
package io.pgbaton.operator.resource;

import org.jspecify.annotations.NullMarked;
