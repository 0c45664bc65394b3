/**
 * Prepares a node's data directory before PostgreSQL starts: rewinds, clones, restores and deletes
 * it.
 */
@NullMarked
package io.pgbaton.node;

import org.jspecify.annotations.NullMarked;
