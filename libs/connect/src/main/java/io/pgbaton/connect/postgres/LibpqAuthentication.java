package io.pgbaton.connect.postgres;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import com.ongres.scram.common.util.TlsServerEndpoint;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.ClientOptions;
import io.pgbaton.connect.node.ClientOptions.Requirement;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.MessageStream.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Answers a server's authentication requests during one login (PostgreSQL manual, "Message Flow"
 * and "SASL Authentication"). {@code require_auth}, {@code channel_binding} and {@code sslcertmode}
 * are enforced before anything derived from the password is sent.
 */
final class LibpqAuthentication {

    private static final int OK = 0;
    private static final int CLEARTEXT_PASSWORD = 3;
    private static final int MD5_PASSWORD = 5;
    private static final int GSS = 7;
    private static final int SSPI = 9;
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;

    private static final String SCRAM = "SCRAM-SHA-256";
    private static final String SCRAM_PLUS = "SCRAM-SHA-256-PLUS";

    private final NodeAddress address;
    private final Login login;
    private final ClientOptions options;
    private final MessageStream stream;
    private final @Nullable SSLSession tls;
    private final @Nullable AuthMethodHistory methodHistory;

    private boolean answered;

    /**
     * The SCRAM exchange in progress; null before it starts and after the server has proved its
     * identity.
     */
    private @Nullable ScramClient scram;

    private boolean accepted;

    /**
     * Prepares the authentication of one login.
     *
     * @param tls the TLS session, or null on an unencrypted connection
     * @param methodHistory the authentication methods that servers have used before, or null if
     *     this server is verified or local and may always ask for the password in clear text
     */
    LibpqAuthentication(
            NodeAddress address,
            Login login,
            MessageStream stream,
            @Nullable SSLSession tls,
            @Nullable AuthMethodHistory methodHistory) {
        this.address = address;
        this.login = login;
        this.options = Objects.requireNonNull(login.options());
        this.stream = stream;
        this.tls = tls;
        this.methodHistory = methodHistory;
    }

    /** Returns whether the server has accepted the login, using a method that the options allow. */
    boolean accepted() {
        return accepted;
    }

    /** Handles one Authentication message. */
    void handleRequest(Message request) throws IOException, NodeException {
        int code = request.body().getInt();
        try {
            switch (code) {
                case OK -> finish();
                case CLEARTEXT_PASSWORD -> sendInClear();
                case MD5_PASSWORD -> sendMd5(request.bytes(4));
                case SASL -> beginScram(request);
                case SASL_CONTINUE -> {
                    exchange().serverFirstMessage(request.text(request.body().remaining()));
                    stream.send('p', utf8(exchange().clientFinalMessage().toString()));
                }
                case SASL_FINAL -> {
                    exchange().serverFinalMessage(request.text(request.body().remaining()));
                    scram = null;
                }
                case GSS, SSPI -> throw unsupported("GSSAPI (Kerberos) or SSPI");
                default -> throw unsupported("type " + code);
            }
        } catch (ScramException | CertificateEncodingException e) {
            throw refusal("SCRAM authentication failed: " + e.getMessage());
        }
    }

    private void finish() throws NodeException {
        if (scram != null) {
            throw refusal("the server ended SCRAM authentication without proving its identity");
        }
        if (!answered) {
            requireAllowedMethod("none", false);
        }
        accepted = true;
    }

    private void sendInClear() throws IOException, NodeException {
        requireAllowedMethod("password", false);
        String password = password();
        if (methodHistory != null && !methodHistory.allowsCleartextPassword(server())) {
            throw refusal(
                    "the server asks for the password in clear text, which it did not before, and"
                            + " its identity is not verified; use sslmode=verify-full");
        }
        stream.send('p', MessageStream.readString(password));
    }

    private void sendMd5(byte[] salt) throws IOException, NodeException {
        requireAllowedMethod("md5", false);
        String stored = md5(utf8(password()), utf8(login.role().user()));
        noteProof();
        stream.send('p', MessageStream.readString("md5" + md5(utf8(stored), salt)));
    }

    private void beginScram(Message request)
            throws IOException, NodeException, CertificateEncodingException {
        List<String> mechanisms = new ArrayList<>();
        for (String name = request.string(); !name.isEmpty(); name = request.string()) {
            mechanisms.add(name);
        }
        if (!mechanisms.contains(SCRAM) && !mechanisms.contains(SCRAM_PLUS)) {
            throw unsupported(String.join(", ", mechanisms));
        }
        byte[] binding =
                tls == null || options.channelBinding() == Requirement.DISABLE
                        ? new byte[0]
                        : TlsServerEndpoint.getChannelBindingData(
                                (X509Certificate) tls.getPeerCertificates()[0]);
        requireAllowedMethod(
                "scram-sha-256", binding.length > 0 && mechanisms.contains(SCRAM_PLUS));
        ScramClient client =
                ScramClient.builder()
                        .advertisedMechanisms(mechanisms)
                        .username("*")
                        .password(password().toCharArray())
                        .stringPreparation(StringPreparation.POSTGRESQL_PREPARATION)
                        .channelBinding(TlsServerEndpoint.TLS_SERVER_END_POINT, binding)
                        .build();
        scram = client;
        noteProof();
        byte[] first = utf8(client.clientFirstMessage().toString());
        stream.send(
                'p',
                MessageStream.readString(client.getScramMechanism().getName()),
                MessageStream.int32(first.length),
                first);
    }

    private ScramClient exchange() throws IOException {
        if (scram == null) {
            throw MessageStream.notPostgres();
        }
        return scram;
    }

    /**
     * Fails the login unless the client's options allow the authentication method that the server
     * requests.
     *
     * @param method the method's name, as in {@code require_auth}
     * @param bound whether the method uses channel binding, which proves that both sides see the
     *     same TLS connection
     */
    private void requireAllowedMethod(String method, boolean bound) throws NodeException {
        String asked =
                method.equals("none")
                        ? "the server asks for no authentication"
                        : "the server asks for " + method + " authentication";
        if (!options.methods().contains(method)) {
            throw refusal(asked + ", which require_auth does not allow");
        }
        if (options.channelBinding() == Requirement.REQUIRE && !bound) {
            throw refusal(
                    "channel_binding=require, but "
                            + (tls == null
                                    ? "the connection does not use TLS"
                                    : asked + " without channel binding"));
        }
        if (options.tls().certificateRequired()
                && (tls == null || tls.getLocalCertificates() == null)) {
            throw refusal(
                    "sslcertmode=require, but the server did not ask for a client certificate, or none is set");
        }
        answered = true;
    }

    private String password() throws NodeException {
        String password = Objects.requireNonNullElse(login.password(), "");
        if (password.isEmpty()) {
            throw new NodeException(
                    NodeException.Kind.REJECTED,
                    Login.INVALID_PASSWORD,
                    address + ": the server requires a password, and none was supplied");
        }
        return password;
    }

    private void noteProof() {
        if (methodHistory != null) {
            methodHistory.recordChallengeResponse(server());
        }
    }

    private String server() {
        return login.role().user() + "@" + address.endpoint();
    }

    private NodeException unsupported(String method) {
        return refusal(
                "the server asks for %s authentication, which is not supported; use a role that logs in by password, certificate or peer authentication"
                        .formatted(method));
    }

    private NodeException refusal(String why) {
        return new NodeException(NodeException.Kind.REJECTED, null, address + ": " + why);
    }

    private static String md5(byte[] first, byte[] second) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(first);
            return HexFormat.of().formatHex(digest.digest(second));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support MD5", e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
