package io.pgbaton.cluster.text;

import java.util.concurrent.CancellationException;
import org.jboss.logging.Logger;

/** Describes exceptions that are reported as a result or a status, and are not rethrown. */
public final class Failures {

    private Failures() {}

    /**
     * Returns the reason for a failure. pgbaton's own exceptions are expected, and explain
     * themselves. Any other one indicates a bug, and is logged here with its stack trace.
     */
    public static String reason(Throwable failure, Logger log) {
        if (failure.getClass().getName().startsWith("io.pgbaton.")
                || failure instanceof CancellationException) {
            return String.valueOf(failure.getMessage());
        }
        log.error("unexpected exception", failure);
        return failure.toString();
    }
}
