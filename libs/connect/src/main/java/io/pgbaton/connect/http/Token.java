package io.pgbaton.connect.http;

import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The bearer token that pgbaton's services require. It is the first line of a file, which may be
 * replaced at any time. While the file is unusable, the previous token remains in effect.
 * Thread-safe.
 */
public final class Token {

    private static final Logger LOG = Logger.getLogger(Token.class);

    /** The time for which the token is cached, so that the file is not read for every request. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    /** The characters allowed in a token. Others cannot be sent unchanged in an HTTP header. */
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

    private final Path file;
    private final LongSupplier nanoTime;
    private volatile Seen seen;

    /**
     * The cached token, with the time of the latest attempt to read its file.
     *
     * @param problem the reason why that attempt failed, or null if it succeeded
     */
    private record Seen(String token, long at, @Nullable String problem) {}

    /**
     * Reads the token from a file.
     *
     * @throws IllegalArgumentException if the file is unusable; the message says why and what to do
     */
    public Token(Path file) {
        this(file, System::nanoTime);
    }

    Token(Path file, LongSupplier nanoTime) {
        this.file = file;
        this.nanoTime = nanoTime;
        this.seen = new Seen(read(file), nanoTime.getAsLong(), null);
    }

    /** Returns the token in the file. The value may be up to a second old. */
    public String current() {
        Seen last = seen;
        long now = nanoTime.getAsLong();
        if (now - last.at > MAX_AGE.toNanos()) {
            last = reread(last, now);
            seen = last;
        }
        return last.token;
    }

    private Seen reread(Seen last, long now) {
        try {
            return new Seen(read(file), now, null);
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(last.problem)) {
                LOG.warnf(
                        "cannot reload the token file, keeping the previous token reason=%s",
                        problem);
            }
            return new Seen(last.token, now, problem);
        }
    }

    private static String read(Path file) {
        String token;
        try {
            token = PasswordFile.read(file, "token");
        } catch (UnusablePasswordFile e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (!PRINTABLE.matcher(token).matches()) {
            throw new IllegalArgumentException(
                    file
                            + ": the token contains whitespace or characters that are invalid in an HTTP header; generate one"
                            + " with: openssl rand -hex 32");
        }
        return token;
    }
}
