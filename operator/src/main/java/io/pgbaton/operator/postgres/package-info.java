/**
 * Validates a resource's roles, databases, access rules and extension settings, and writes them in
 * PostgreSQL's formats. Does no I/O.
 */
@NullMarked
package io.pgbaton.operator.postgres;

import org.jspecify.annotations.NullMarked;
