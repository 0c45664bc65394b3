/** Formats events as human-readable text or as CloudEvents JSON. */
@NullMarked
package io.pgbaton.operations.eventtext;

import org.jspecify.annotations.NullMarked;
