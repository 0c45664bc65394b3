/** Decides from stored records which backup or drill runs next. Performs no I/O. */
@NullMarked
package io.pgbaton.scheduler.domain;

import org.jspecify.annotations.NullMarked;
