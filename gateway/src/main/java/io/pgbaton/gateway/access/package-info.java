/** Identifies the user of each request, and checks their role (docs/install/security.md). */
@NullMarked
package io.pgbaton.gateway.access;

import org.jspecify.annotations.NullMarked;
