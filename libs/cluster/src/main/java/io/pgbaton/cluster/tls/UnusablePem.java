package io.pgbaton.cluster.tls;

import java.nio.file.Path;

/**
 * Thrown when a certificate or key file cannot be used. The message names the file and gives the
 * reason.
 */
public final class UnusablePem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusablePem(Path file, String why) {
        super(file + " " + why);
    }
}
