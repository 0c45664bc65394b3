/** Forwards a browser's connections from this machine into the lab's network namespace. */
@NullMarked
package io.pgbaton.lab.forward;

import org.jspecify.annotations.NullMarked;
