/**
 * Records client operations and their responses, and verifies them. Performs no I/O except writing
 * the history file.
 */
@NullMarked
package io.pgbaton.lab.chaos.history;

import org.jspecify.annotations.NullMarked;
