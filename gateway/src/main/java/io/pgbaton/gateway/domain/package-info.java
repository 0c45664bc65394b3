/** Decides which alert notifications to send, and when; free of I/O. */
@NullMarked
package io.pgbaton.gateway.domain;

import org.jspecify.annotations.NullMarked;
