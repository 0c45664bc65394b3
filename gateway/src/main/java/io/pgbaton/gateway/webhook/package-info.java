/** Sends alert notifications to receivers, and retries until they are accepted. */
@NullMarked
package io.pgbaton.gateway.webhook;

import org.jspecify.annotations.NullMarked;
