/**
 * The interface to PostgreSQL nodes: sessions, the kinds of connection failure, and the locked
 * control session.
 */
@NullMarked
package io.pgbaton.connect.node;

import org.jspecify.annotations.NullMarked;
