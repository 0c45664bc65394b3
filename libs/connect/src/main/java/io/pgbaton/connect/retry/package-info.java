/** Keeps retries from adding to an overload (docs/design/decisions/0143). */
@NullMarked
package io.pgbaton.connect.retry;

import org.jspecify.annotations.NullMarked;
