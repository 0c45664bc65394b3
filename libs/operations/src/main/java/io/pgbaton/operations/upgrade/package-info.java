/**
 * Supports major version upgrades: runs the pre-flight checks, creates the new servers' data, and
 * replicates and compares the two sides.
 */
@NullMarked
package io.pgbaton.operations.upgrade;

import org.jspecify.annotations.NullMarked;
