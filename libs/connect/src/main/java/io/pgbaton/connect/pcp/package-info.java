/**
 * A client for pgpool-II's control protocol (PCP), limited to what pgbaton needs to route a pgpool
 * to the primary.
 */
@NullMarked
package io.pgbaton.connect.pcp;

import org.jspecify.annotations.NullMarked;
