/** {@code pgbaton tokens}: manages the named tokens of the gateway's API. */
@NullMarked
package io.pgbaton.cli.tokens;

import org.jspecify.annotations.NullMarked;
