/**
 * {@code pgbaton status}: combines a cluster's state from etcd and the health-monitors, and prints
 * it.
 */
@NullMarked
package io.pgbaton.cli.status;

import org.jspecify.annotations.NullMarked;
