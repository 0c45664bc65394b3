package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.cluster.tls.UnusablePem;
import io.pgbaton.connect.node.NodeException;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration of one connection. It also records why the server's certificate was
 * rejected, if it was.
 */
final class ClientTls {

    private final SslMode mode;
    private final @Nullable RecordingTrustManager trust;
    private final @Nullable X509ExtendedKeyManager identity;

    /**
     * Reads the role's certificate and key files.
     *
     * @param demanded whether this attempt uses TLS, if the mode leaves a choice
     */
    ClientTls(Encryption encryption, boolean demanded) throws NodeException {
        this.mode = mode(encryption, demanded);
        try {
            TlsFiles files =
                    new TlsFiles(encryption.rootCert(), encryption.cert(), encryption.key());
            boolean encrypts = mode != SslMode.DISABLE;
            this.trust =
                    encrypts && encryption.verifies()
                            ? new RecordingTrustManager(files.trustManager())
                            : null;
            this.identity = encrypts ? files.keyManager() : null;
        } catch (UnusablePem e) {
            throw new NodeException(
                    NodeException.Kind.NOT_DIALLED, null, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Maps {@code sslmode} to the client's mode. For {@code allow} and {@code prefer}, the dialer
     * itself tries both without and with TLS.
     */
    private static SslMode mode(Encryption encryption, boolean demanded) {
        return switch (encryption.mode()) {
            case DISABLE -> SslMode.DISABLE;
            case ALLOW, PREFER -> demanded ? SslMode.REQUIRE : SslMode.DISABLE;
            case REQUIRE -> encryption.verifies() ? SslMode.VERIFY_CA : SslMode.REQUIRE;
            case VERIFY_CA -> SslMode.VERIFY_CA;
            case VERIFY_FULL -> SslMode.VERIFY_FULL;
        };
    }

    void set(PgConnectOptions options) {
        options.setSslMode(mode);
        if (trust != null) {
            options.setTrustOptions(TrustOptions.wrap(trust));
        } else {
            options.setTrustAll(true);
        }
        if (identity != null) {
            options.setKeyCertOptions(KeyCertOptions.wrap(identity));
        }
        if (mode == SslMode.VERIFY_FULL) {
            options.setHostnameVerificationAlgorithm("HTTPS");
        }
    }

    /**
     * Returns the problem with the server's certificate, as a phrase that follows the server's
     * name, or null if there is none.
     */
    @Nullable String certificateProblem() {
        return trust == null ? null : CertificateFlaw.describe(trust.refusal());
    }
}
