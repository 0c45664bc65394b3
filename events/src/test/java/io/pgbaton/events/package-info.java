/** Tests that the published schemas and the AsyncAPI document match the event records. */
@NullMarked
package io.pgbaton.events;

import org.jspecify.annotations.NullMarked;
