/** {@code pgbaton history}: lists a cluster's failovers and switchovers, and their steps. */
@NullMarked
package io.pgbaton.cli.history;

import org.jspecify.annotations.NullMarked;
