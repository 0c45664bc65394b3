/**
 * Sessions to PostgreSQL and to PgBouncer's admin console, implemented with the Vert.x client and
 * with a client that follows libpq's rules.
 */
@NullMarked
package io.pgbaton.connect.postgres;

import org.jspecify.annotations.NullMarked;
