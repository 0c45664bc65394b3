/** Reports a cluster's status, from the state in etcd and the health-monitors' observations. */
@NullMarked
package io.pgbaton.operations.status;

import org.jspecify.annotations.NullMarked;
