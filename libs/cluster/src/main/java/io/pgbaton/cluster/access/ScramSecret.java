package io.pgbaton.cluster.access;

import com.ongres.scram.common.StringPreparation;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A password hash in the form that PostgreSQL stores: {@code
 * SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>:<ServerKey>} (PostgreSQL, "pg_authid"; RFC 5802,
 * section 3). PgBouncer's user list accepts the same text.
 */
public record ScramSecret(String text) {

    /**
     * The lowest iteration count that clients accept (RFC 7677, section 4), which is also
     * PostgreSQL's default.
     */
    public static final int DEFAULT_ITERATIONS = 4096;

    private static final Pattern FORMAT =
            Pattern.compile("SCRAM-SHA-256\\$([1-9]\\d{0,8}):([A-Za-z0-9+/]+=*)\\$.+");

    private static final int KEY_BITS = 256;
    private static final int SALT_BYTES = 16;

    /**
     * Computes the SCRAM secret of a password.
     *
     * @param salted the text from which the salt is derived; the same text gives the same salt
     * @param iterations the iteration count, which determines the client's CPU cost for each login
     */
    public static ScramSecret of(String password, String salted, int iterations) {
        return of(
                password,
                Arrays.copyOf(sha256(salted.getBytes(StandardCharsets.UTF_8)), SALT_BYTES),
                iterations);
    }

    /** Returns whether this is a SCRAM secret of the password. */
    public boolean matches(String password) {
        Matcher parts = FORMAT.matcher(text);
        return parts.matches()
                && equals(of(password, Base64.getDecoder().decode(parts.group(2)), iterations()));
    }

    /**
     * Returns the iteration count, or {@link #DEFAULT_ITERATIONS} if the text is not a SCRAM
     * secret.
     */
    public int iterations() {
        Matcher parts = FORMAT.matcher(text);
        return parts.matches() ? Integer.parseInt(parts.group(1)) : DEFAULT_ITERATIONS;
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }

    private static ScramSecret of(String password, byte[] salt, int iterations) {
        try {
            byte[] key =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(
                                    new PBEKeySpec(saslPrep(password), salt, iterations, KEY_BITS))
                            .getEncoded();
            Base64.Encoder base64 = Base64.getEncoder();
            return new ScramSecret(
                    "SCRAM-SHA-256$%d:%s$%s:%s"
                            .formatted(
                                    iterations,
                                    base64.encodeToString(salt),
                                    base64.encodeToString(sha256(hmac(key, "Client Key"))),
                                    base64.encodeToString(hmac(key, "Server Key"))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }

    /**
     * Normalizes a password with SASLprep. As in PostgreSQL (pg_saslprep), a password that cannot
     * be normalized is used unchanged.
     */
    private static char[] saslPrep(String password) {
        return StringPreparation.POSTGRESQL_PREPARATION.normalize(password.toCharArray());
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the secret itself. Protect it like the password, because it can be replayed. */
    @Override
    public String toString() {
        return text;
    }
}
