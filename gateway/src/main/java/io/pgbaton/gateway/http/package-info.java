/** The gateway's read-only HTTP endpoints. */
@NullMarked
package io.pgbaton.gateway.http;

import org.jspecify.annotations.NullMarked;
