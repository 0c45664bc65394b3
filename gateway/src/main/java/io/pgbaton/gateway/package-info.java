/**
 * The gateway service: API, web page, event stream and alert webhooks. It performs no operations on
 * clusters.
 */
@NullMarked
package io.pgbaton.gateway;

import org.jspecify.annotations.NullMarked;
