/** The client of the gateway's API, for {@code --gateway}. */
@NullMarked
package io.pgbaton.cli.gateway;

import org.jspecify.annotations.NullMarked;
