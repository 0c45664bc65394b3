/** HTTP clients for pgbaton's services, and the bearer token that authenticates a client. */
@NullMarked
package io.pgbaton.connect.http;

import org.jspecify.annotations.NullMarked;
