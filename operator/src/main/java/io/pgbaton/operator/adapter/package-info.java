/** Access to the Kubernetes API and to the users of etcd. */
@NullMarked
package io.pgbaton.operator.adapter;

import org.jspecify.annotations.NullMarked;
