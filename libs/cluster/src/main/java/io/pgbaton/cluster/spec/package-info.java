/**
 * The declared configuration of a cluster: the records that represent the cluster file, and its
 * strict parser.
 */
@NullMarked
package io.pgbaton.cluster.spec;

import org.jspecify.annotations.NullMarked;
