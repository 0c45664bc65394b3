/** Error responses in the format of RFC 9457. */
@NullMarked
package io.pgbaton.gateway.problem;

import org.jspecify.annotations.NullMarked;
