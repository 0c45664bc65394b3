package io.pgbaton.connect.bus;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/**
 * A key pair with which one process signs its events (ECDSA with P-256 and SHA-256). The private
 * key exists only in that process's memory. Thread-safe.
 */
public final class SigningKey {

    /** The Kafka header with the signature of an event's type and body, in Base64. */
    static final String HEADER = "ce_signature";

    private static final String ALGORITHM = "SHA256withECDSA";

    private final KeyPair pair;

    /** Generates a new key pair. */
    public SigningKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            this.pair = generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate a key for signing events", e);
        }
    }

    /** Returns the public key, as X.509 in Base64. */
    public String publicKey() {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    String sign(String type, byte[] body) {
        try {
            Signature signing = Signature.getInstance(ALGORITHM);
            signing.initSign(pair.getPrivate());
            update(signing, type, body);
            return Base64.getEncoder().encodeToString(signing.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign an event", e);
        }
    }

    /** Returns whether a signature is valid. A malformed key or signature is not. */
    static boolean verify(String publicKey, String type, byte[] body, String signature) {
        try {
            Signature verifying = Signature.getInstance(ALGORITHM);
            verifying.initVerify(
                    KeyFactory.getInstance("EC")
                            .generatePublic(
                                    new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey))));
            update(verifying, type, body);
            return verifying.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }

    private static void update(Signature signature, String type, byte[] body)
            throws GeneralSecurityException {
        signature.update((type + "\n").getBytes(StandardCharsets.UTF_8));
        signature.update(body);
    }
}
