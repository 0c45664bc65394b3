package io.pgbaton.cluster.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of a TLS client. They may be replaced at any time; each new connection uses their
 * current content.
 *
 * @param authority the CA certificates that verify servers; null for the system trust store
 * @param certificate the client certificate, if servers require one
 * @param key the private key of the client certificate; set if and only if the certificate is
 */
public record TlsFiles(@Nullable Path authority, @Nullable Path certificate, @Nullable Path key) {

    /** No client certificate, and the system trust store for verifying servers. */
    public static final TlsFiles NONE = new TlsFiles(null, null, null);

    public TlsFiles {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a certificate and its key must be given together");
        }
    }

    /**
     * Returns the trust manager that verifies server certificates.
     *
     * @throws UnusablePem if the CA file is currently unusable
     */
    public X509ExtendedTrustManager trustManager() {
        return new ServerTrust(authority);
    }

    /**
     * Returns the key manager that presents the client certificate; null if there is no
     * certificate.
     *
     * @throws UnusablePem if the certificate or key file is currently unusable
     */
    public @Nullable X509ExtendedKeyManager keyManager() {
        return keyManager(null);
    }

    /**
     * Returns the key manager like {@link #keyManager()}, for a key that may be encrypted. The
     * passphrase is null if none was given.
     */
    public @Nullable X509ExtendedKeyManager keyManager(@Nullable String passphrase) {
        return certificate == null || key == null
                ? null
                : new ClientIdentity(certificate, key, passphrase);
    }

    /**
     * Returns an SSL context with both the trust manager and the key manager, for clients that
     * require one.
     *
     * @throws UnusablePem if a file is currently unusable
     */
    public SSLContext context() {
        X509ExtendedKeyManager identity = keyManager();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? null : new KeyManager[] {identity},
                    new X509ExtendedTrustManager[] {trustManager()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }
}
