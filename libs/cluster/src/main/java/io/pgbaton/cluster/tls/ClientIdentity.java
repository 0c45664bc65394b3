package io.pgbaton.cluster.tls;

import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Provides a client certificate and its key, and rereads their files for each TLS handshake. While
 * the files are unusable, for example during their replacement, the previous certificate and key
 * are used.
 */
final class ClientIdentity extends X509ExtendedKeyManager {

    private static final Logger LOG = Logger.getLogger(ClientIdentity.class);
    private static final String ALIAS = "client";

    private final Path certificate;
    private final Path key;
    private final @Nullable String passphrase;
    private volatile Pair pair;

    private record Pair(X509Certificate[] chain, PrivateKey key) {}

    ClientIdentity(Path certificate, Path key, @Nullable String passphrase) {
        this.passphrase = passphrase;
        this.certificate = certificate;
        this.key = key;
        this.pair = read(certificate, key, passphrase);
    }

    private static Pair read(Path certificate, Path key, @Nullable String passphrase) {
        return new Pair(
                PemFile.certificates(certificate).toArray(X509Certificate[]::new),
                PemFile.key(key, passphrase));
    }

    private @Nullable String choose(String[] keyTypes) {
        try {
            pair = read(certificate, key, passphrase);
        } catch (UnusablePem e) {
            LOG.warnf(
                    "could not reload TLS client certificate, using the previous one reason=%s",
                    e.getMessage());
        }
        return Arrays.asList(keyTypes).contains(pair.key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return choose(keyTypes);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return pair.chain.clone();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return pair.key;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
