package io.pgbaton.cluster.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A client's PEM files. They may be replaced at any time: a new connection takes what they hold
 * then.
 *
 * @param authority the certificates that sign the servers'; null: the system's
 * @param certificate this client's, where servers ask for one
 * @param key its private key, given exactly when the certificate is
 */
public record TlsFiles(@Nullable Path authority, @Nullable Path certificate, @Nullable Path key) {

    /** The system's authorities, and no certificate. */
    public static final TlsFiles NONE = new TlsFiles(null, null, null);

    public TlsFiles {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a certificate and its key are given together");
        }
    }

    /**
     * Decides about servers.
     *
     * @throws UnusablePem when the authority's file cannot be used now
     */
    public X509ExtendedTrustManager trust() {
        return new ServerTrust(authority);
    }

    /**
     * Shows who this client is; null where it has no certificate.
     *
     * @throws UnusablePem when its files cannot be used now
     */
    public @Nullable X509ExtendedKeyManager identity() {
        return identity(null);
    }

    /** The same for a key that may be encrypted; the passphrase is null if none was given. */
    public @Nullable X509ExtendedKeyManager identity(@Nullable String passphrase) {
        return certificate == null || key == null
                ? null
                : new ClientIdentity(certificate, key, passphrase);
    }

    /**
     * Both, for clients that take such a context.
     *
     * @throws UnusablePem when a file cannot be used now
     */
    public SSLContext context() {
        X509ExtendedKeyManager identity = identity();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? null : new KeyManager[] {identity},
                    new X509ExtendedTrustManager[] {trust()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
