/** Builds the web page's data, and sends all of it to browsers whenever it changes. */
@NullMarked
package io.pgbaton.gateway.page;

import org.jspecify.annotations.NullMarked;
