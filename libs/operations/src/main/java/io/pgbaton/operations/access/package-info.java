/** Roles and named tokens for the gateway's API (docs/access.md). */
@NullMarked
package io.pgbaton.operations.access;

import org.jspecify.annotations.NullMarked;
