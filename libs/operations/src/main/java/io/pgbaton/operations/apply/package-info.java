/**
 * Applies cluster files and alert receiver files: checks them, stores them in etcd, and reports the
 * outcome.
 */
@NullMarked
package io.pgbaton.operations.apply;

import org.jspecify.annotations.NullMarked;
