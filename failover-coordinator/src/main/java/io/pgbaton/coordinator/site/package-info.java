/** A cluster in two data centres: which of them serves, and what each does for the other. */
@NullMarked
package io.pgbaton.coordinator.site;

import org.jspecify.annotations.NullMarked;
