/** Roles and named tokens for the gateway's API (docs/install/security.md). */
@NullMarked
package io.pgbaton.operations.access;

import org.jspecify.annotations.NullMarked;
