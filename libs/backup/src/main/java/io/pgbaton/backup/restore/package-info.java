/** Restores a copy of a cluster from its repository, and verifies it. */
@NullMarked
package io.pgbaton.backup.restore;

import org.jspecify.annotations.NullMarked;
