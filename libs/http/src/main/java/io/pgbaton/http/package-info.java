/** The HTTP security that all services share: TLS certificates and token authentication. */
@NullMarked
package io.pgbaton.http;

import org.jspecify.annotations.NullMarked;
