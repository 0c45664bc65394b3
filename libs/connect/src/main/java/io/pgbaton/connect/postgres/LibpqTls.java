package io.pgbaton.connect.postgres;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.tls.RevocationLists;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.node.ClientOptions;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Negotiates TLS, and verifies the server by libpq's rules (PostgreSQL manual, "SSL Support"). */
final class LibpqTls {

    private static final int SSL_REQUEST = 80877103;
    private static final String ALPN = "postgresql";

    private LibpqTls() {}

    /**
     * Asks the server whether it supports TLS. Exactly one byte is read, so nothing that was sent
     * in clear text can pass for encrypted later (CVE-2021-23222).
     */
    static boolean requestTls(Socket socket) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
        return switch (socket.getInputStream().read()) {
            case 'S' -> true;
            case 'N' -> false;
            case -1 -> throw MessageStream.closed();
            case 'E' ->
                    throw new IOException(
                            "the server reported an error before TLS began; see its log");
            default -> throw MessageStream.notPostgres();
        };
    }

    /**
     * Runs the handshake over a connected socket.
     *
     * @throws io.pgbaton.cluster.tls.UnusablePem if one of the user's files cannot be used
     */
    static SSLSocket handshake(Socket socket, ClientOptions options) throws IOException {
        ClientOptions.Tls tls = options.tls();
        SSLSocket secured =
                (SSLSocket)
                        context(tls)
                                .getSocketFactory()
                                .createSocket(
                                        socket,
                                        socket.getInetAddress().getHostAddress(),
                                        socket.getPort(),
                                        true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setProtocols(tls.versions().toArray(String[]::new));
        parameters.setServerNames(serverNames(options));
        parameters.setApplicationProtocols(new String[] {ALPN});
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        if (tls.direct() && !ALPN.equals(secured.getApplicationProtocol())) {
            throw new SSLException("the server does not support sslnegotiation=direct");
        }
        if (verifies(tls.encryption())) {
            verify(secured, options);
        }
        return secured;
    }

    /**
     * Returns whether the server's certificate must be verified. libpq verifies it in every mode if
     * a root certificate exists.
     */
    private static boolean verifies(Encryption encryption) {
        Path root = encryption.rootCert();
        return encryption.verifies() || (root != null && Files.exists(root));
    }

    private static void verify(SSLSocket secured, ClientOptions options) throws SSLException {
        ClientOptions.Tls tls = options.tls();
        Path root = tls.encryption().rootCert();
        List<X509Certificate> chain =
                Arrays.stream(secured.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toList();
        try {
            // Java does not check the dates of a self-signed certificate that is trusted.
            chain.getFirst().checkValidity();
            if (root != null && !tls.revocationLists().isEmpty()) {
                RevocationLists.check(chain, root, tls.revocationLists());
            }
            if (tls.encryption().mode() == Encryption.Mode.VERIFY_FULL) {
                CertificateNames.check(chain.getFirst(), options.hostName());
            }
        } catch (CertificateException e) {
            throw new SSLException("certificate verification failed: " + e.getMessage());
        }
    }

    /**
     * Returns the host name to send for SNI, if any. Java sends only valid DNS names, which
     * excludes names with an underscore.
     */
    private static List<SNIServerName> serverNames(ClientOptions options) {
        String host = options.hostName();
        return options.tls().sni()
                        && !ServerAddress.isIpLiteral(host)
                        && !host.matches(".*(_|-\\.|-$).*")
                ? List.of(new SNIHostName(host))
                : List.of();
    }

    private static SSLContext context(ClientOptions.Tls tls) {
        Encryption encryption = tls.encryption();
        TlsFiles files = new TlsFiles(encryption.rootCert(), encryption.cert(), encryption.key());
        KeyManager identity = files.keyManager(tls.passphrase());
        TrustManager trust =
                verifies(encryption)
                        ? files.trustManager()
                        : InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0];
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? new KeyManager[0] : new KeyManager[] {identity},
                    new TrustManager[] {trust},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }
}
