package io.pgbaton.cluster.spec;

import java.nio.file.Path;

/**
 * Thrown when a password file cannot be used or is not secure. The message gives the reason and the
 * fix.
 */
public final class UnusablePasswordFile extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusablePasswordFile(Path file, String reason) {
        super(file + ": " + reason);
    }
}
