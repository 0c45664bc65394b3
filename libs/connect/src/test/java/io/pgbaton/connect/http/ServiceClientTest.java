package io.pgbaton.connect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.tls.NewCertificate;
import io.pgbaton.cluster.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP client against servers that require the token "sesame". */
class ServiceClientTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<HttpServer> servers = new ArrayList<>();
    private @TempDir Path directory;

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldSendItsToken() throws IOException {
        String address = serve(HttpServer.create());

        assertThat(ask(address, null, token("sesame"))).isEqualTo("{}");
        assertThat(refusal(address, null, token("simsim")))
                .isEqualTo(
                        "rejected the token; use the same token in the client's and the server's token files");
        assertThat(refusal(address, null, null))
                .startsWith("requires a token; specify the token file");
    }

    @Test
    void shouldUseHttpsWithAServerSignedByItsCa() throws Exception {
        // Given
        NewCertificate own = new NewCertificate(directory, "own");
        Path other = new NewCertificate(directory, "other").certificate();
        String address = "https://" + serve(https(own));

        // Then
        assertThat(ask(address, own.certificate(), token("sesame"))).isEqualTo("{}");
        assertThat(refusal(address, other, null))
                .isEqualTo("shows a certificate of an unknown authority");
    }

    @Test
    void shouldReportThatTheServerDoesNotUseTls() throws IOException {
        // Not the JDK's HttpServer, which may wait for a line end instead of answering a handshake.
        try (RudeServer plain = new RudeServer(RudeServer.Manner.STOPS_IN_THE_BODY)) {
            assertThat(refusal("https://" + plain.address(), null, null))
                    .isEqualTo("does not use TLS; remove https:// from its address");
        }
    }

    @Test
    void shouldReportAnEndlessResponse() throws IOException {
        try (RudeServer other = new RudeServer(RudeServer.Manner.BABBLES)) {
            assertThat(refusal(other.address(), null, null))
                    .isEqualTo(
                            "sent a response that is too large for a pgbaton service; check its address");
        }
    }

    private static HttpServer https(NewCertificate own) throws Exception {
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own.store(), NewCertificate.PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return server;
    }

    private String serve(HttpServer server) throws IOException {
        servers.add(server);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/observations",
                exchange -> {
                    String shown = exchange.getRequestHeaders().getFirst("Authorization");
                    exchange.sendResponseHeaders("Bearer sesame".equals(shown) ? 200 : 401, 2);
                    exchange.getResponseBody().write("{}".getBytes(StandardCharsets.US_ASCII));
                    exchange.close();
                });
        server.start();
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private Path token(String text) throws IOException {
        Path file = directory.resolve(text);
        Files.writeString(file, text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private static String refusal(String address, @Nullable Path authority, @Nullable Path token) {
        CompletionException failure =
                catchThrowableOfType(
                        CompletionException.class, () -> ask(address, authority, token));
        return failure.getCause() instanceof ServiceRefusal refusal
                ? String.valueOf(refusal.getMessage())
                : failure.toString();
    }

    private static String ask(String address, @Nullable Path authority, @Nullable Path token) {
        HttpAccess access = new HttpAccess(new TlsFiles(authority, null, null), token);
        try (ServiceClient client = new ServiceClient(access, TIMEOUT)) {
            return new String(
                    client.get(address, "/observations", TIMEOUT).join(),
                    StandardCharsets.US_ASCII);
        }
    }
}
