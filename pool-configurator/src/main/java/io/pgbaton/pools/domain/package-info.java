/**
 * The desired state of a pool and the actions that achieve it, as values. Uses no I/O, no framework
 * and no clock of its own.
 */
@NullMarked
package io.pgbaton.pools.domain;

import org.jspecify.annotations.NullMarked;
