/** Formats events as human-readable text or as CloudEvents JSON. */
@NullMarked
package io.pgbaton.operations.news;

import org.jspecify.annotations.NullMarked;
