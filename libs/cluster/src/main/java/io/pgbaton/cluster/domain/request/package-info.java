/** Operators' routine requests as stored in etcd, and their reports. */
@NullMarked
package io.pgbaton.cluster.domain.request;

import org.jspecify.annotations.NullMarked;
