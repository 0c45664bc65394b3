package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of a role's connections, with the same meaning as in libpq.
 *
 * @param rootCert the CA certificates that verify the server's certificate; null if it is not
 *     verified
 * @param cert the client certificate; null if there is none
 * @param key the private key of the client certificate; set if and only if the certificate is
 */
public record Encryption(
        Mode mode, @Nullable Path rootCert, @Nullable Path cert, @Nullable Path key) {

    /** As in libpq, connections are encrypted if the server allows it. */
    public static final Encryption DEFAULT = new Encryption(Mode.PREFER, null, null, null);

    /** libpq's {@code sslmode}. */
    public enum Mode {
        DISABLE("disable"),
        ALLOW("allow"),
        PREFER("prefer"),
        REQUIRE("require"),
        VERIFY_CA("verify-ca"),
        VERIFY_FULL("verify-full");

        private final String word;

        Mode(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /**
     * Returns whether the server's certificate is verified. As in libpq, {@code require} verifies
     * it only if a root certificate is set.
     */
    public boolean verifies() {
        return switch (mode) {
            case VERIFY_CA, VERIFY_FULL -> true;
            case REQUIRE -> rootCert != null;
            case DISABLE, ALLOW, PREFER -> false;
        };
    }
}
