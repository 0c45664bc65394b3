package io.pgbaton.cluster.store;

import java.time.Instant;

/**
 * A cluster file as it was applied.
 *
 * @param yaml the text of the file
 * @param author the user who applied it
 */
public record StoredSpec(String yaml, String author, Instant at) {}
