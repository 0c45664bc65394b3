/** The etcd records of alert receivers: their declarations, and the notifications sent to them. */
@NullMarked
package io.pgbaton.operations.receivers;

import org.jspecify.annotations.NullMarked;
