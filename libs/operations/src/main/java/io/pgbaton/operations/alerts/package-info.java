/** Stores firing alerts in etcd, so that they outlive the process that detected them. */
@NullMarked
package io.pgbaton.operations.alerts;

import org.jspecify.annotations.NullMarked;
