/** Programs, users and directories on this host, for backup tools and restored copies. */
@NullMarked
package io.pgbaton.backup.host;

import org.jspecify.annotations.NullMarked;
