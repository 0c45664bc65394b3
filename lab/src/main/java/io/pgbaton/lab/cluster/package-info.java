/** Declares the lab's cluster to pgbaton, and reads pgbaton's state and events for it. */
@NullMarked
package io.pgbaton.lab.cluster;

import org.jspecify.annotations.NullMarked;
