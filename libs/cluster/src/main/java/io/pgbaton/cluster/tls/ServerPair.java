package io.pgbaton.cluster.tls;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server's certificate chain and the matching private key. The match is verified on reading,
 * because a server whose key does not match reports no error, but accepts no connections.
 */
public record ServerPair(List<X509Certificate> chain, PrivateKey key) {

    private static final byte[] ANYTHING = "pgbaton".getBytes(StandardCharsets.US_ASCII);

    public ServerPair {
        chain = List.copyOf(chain);
    }

    /**
     * Reads a certificate chain and its key, and checks that they match.
     *
     * @throws UnusablePem if a file is unusable or the key does not match; the message names the
     *     file and the reason
     */
    public static ServerPair read(Path certificate, Path key) {
        return reread(certificate, key, null);
    }

    /**
     * Reads the files like {@link #read}, but skips the costly check if they have not changed.
     *
     * @param previous the result of the last successful read, if there was one
     */
    public static ServerPair reread(Path certificate, Path key, @Nullable ServerPair previous) {
        ServerPair pair = new ServerPair(PemFile.certificates(certificate), PemFile.key(key));
        if (!pair.equals(previous) && !pair.fits()) {
            throw new UnusablePem(key, "does not match the certificate in " + certificate);
        }
        return pair;
    }

    private boolean fits() {
        try {
            Signature signature =
                    Signature.getInstance(
                            switch (key.getAlgorithm()) {
                                case "EC" -> "SHA256withECDSA";
                                case "RSA" -> "SHA256withRSA";
                                default -> key.getAlgorithm();
                            });
            signature.initSign(key);
            signature.update(ANYTHING);
            byte[] signed = signature.sign();
            signature.initVerify(chain.getFirst().getPublicKey());
            signature.update(ANYTHING);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            // The key's algorithm differs from the certificate's.
            return false;
        }
    }

    @Override
    public String toString() {
        // Never include the private key.
        return chain.getFirst().getSubjectX500Principal().getName();
    }
}
