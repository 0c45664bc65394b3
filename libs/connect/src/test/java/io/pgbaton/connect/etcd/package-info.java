@NullMarked
package io.pgbaton.connect.etcd;

import org.jspecify.annotations.NullMarked;
