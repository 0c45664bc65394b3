/** The pool-configurator service: its settings and wiring. */
@NullMarked
package io.pgbaton.pools;

import org.jspecify.annotations.NullMarked;
