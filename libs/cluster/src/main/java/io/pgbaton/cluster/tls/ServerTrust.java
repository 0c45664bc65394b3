package io.pgbaton.cluster.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Trusts servers whose certificates are signed by a configured certificate authority (CA). The CA
 * file is reread for each TLS handshake; while it is unusable, its previous content applies.
 *
 * <p>If no CA file is configured, both Java's bundled CAs and the system trust store are used.
 * Companies add their own CAs to the latter, where they survive upgrades.
 */
final class ServerTrust extends X509ExtendedTrustManager {

    private static final Logger LOG = Logger.getLogger(ServerTrust.class);

    /**
     * The last parsed content of each CA file. Parsing it would be the main cost of a refused
     * connection.
     */
    private static final Map<Path, Parsed> PARSED = new ConcurrentHashMap<>();

    private static final long MAX_CACHED = 1 << 20;

    private record Parsed(String content, X509ExtendedTrustManager manager) {}

    private final @Nullable Path authority;
    private final Supplier<Optional<Path>> system;
    private volatile X509ExtendedTrustManager java;

    /**
     * Creates a trust manager.
     *
     * @param authority the CA file; null to use the system trust store
     */
    ServerTrust(@Nullable Path authority) {
        this(authority, SystemTrustStore::file);
    }

    /**
     * Creates a trust manager with a custom location of the system trust store.
     *
     * @param system supplies the file with the system's CA certificates, or empty if there is none
     */
    ServerTrust(@Nullable Path authority, Supplier<Optional<Path>> system) {
        this.authority = authority;
        this.system = system;
        this.java = read(authority);
    }

    private static X509ExtendedTrustManager read(@Nullable Path authority) {
        String content = authority == null ? null : content(authority);
        if (authority == null || content == null) {
            return parse(authority);
        }
        Parsed known = PARSED.get(authority);
        if (known == null || !known.content().equals(content)) {
            known = new Parsed(content, parse(authority));
            PARSED.put(authority, known);
        }
        return known.manager();
    }

    /** Returns a file's bytes as text, or null if it cannot be cached. */
    private static @Nullable String content(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_CACHED
                    ? Files.readString(file, StandardCharsets.ISO_8859_1)
                    : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static X509ExtendedTrustManager parse(@Nullable Path authority) {
        try {
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authority == null ? null : store(authority));
            return Arrays.stream(factory.getTrustManagers())
                    .filter(X509ExtendedTrustManager.class::isInstance)
                    .map(X509ExtendedTrustManager.class::cast)
                    .findFirst()
                    .orElseThrow();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("could not initialize TLS certificate verification", e);
        }
    }

    private static KeyStore store(Path authority) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate known : PemFile.certificates(authority)) {
            store.setCertificateEntry(Integer.toString(store.size()), known);
        }
        return store;
    }

    private X509ExtendedTrustManager current() {
        if (authority != null) {
            try {
                java = read(authority);
            } catch (UnusablePem e) {
                LOG.warnf(
                        "could not reload CA certificates, using the previous ones reason=%s",
                        e.getMessage());
            }
        }
        return java;
    }

    /** A certificate check that can be run against either the main trust store or the system's. */
    @FunctionalInterface
    private interface Question {
        void ask(X509ExtendedTrustManager authorities) throws CertificateException;
    }

    private void check(Question question) throws CertificateException {
        try {
            question.ask(current());
        } catch (CertificateException e) {
            Optional<Path> others = authority == null ? system.get() : Optional.empty();
            if (others.isEmpty()) {
                throw e;
            }
            try {
                question.ask(read(others.get()));
            } catch (UnusablePem unusable) {
                LOG.warnf(
                        "could not read the system's CA certificates reason=%s",
                        unusable.getMessage());
                throw e;
            }
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(authorities -> authorities.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(authorities -> authorities.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        check(authorities -> authorities.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("this trust manager verifies only servers");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        throw new CertificateException("this trust manager verifies only servers");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("this trust manager verifies only servers");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return java.getAcceptedIssuers();
    }
}
