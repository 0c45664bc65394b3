package io.pgbaton.connect.postgres;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.security.spec.InvalidKeySpecException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Makes the SCRAM client of a native executable use the cache of {@link SaltedPasswords}. The
 * native build substitutes this method for the library's, and fails if the library lacks it.
 */
@TargetClass(className = "com.ongres.scram.common.CryptoUtil")
final class NativeSaltedPasswords {

    private NativeSaltedPasswords() {}

    /** The function Hi() of RFC 5802. */
    @Substitute
    static byte[] hi(
            SecretKeyFactory factory, int keyLength, char[] password, byte[] salt, int iterations) {
        PBEKeySpec spec = new PBEKeySpec(password, salt, iterations, keyLength);
        try {
            return SaltedPasswords.CACHE.of(factory, spec).getEncoded();
        } catch (InvalidKeySpecException e) {
            throw new IllegalStateException("cannot derive the key of a SCRAM login", e);
        } finally {
            spec.clearPassword();
        }
    }
}
