/** Failovers and switchovers while DNS is down, slow or changing. */
@NullMarked
package io.pgbaton.lab.dns;

import org.jspecify.annotations.NullMarked;
