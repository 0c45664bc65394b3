package io.pgbaton.cli.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.cli.CommandConsole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the command handles a gateway's failures. The lab's GatewayOperationsIT tests it with a
 * real gateway.
 */
class GatewayClientTest {

    private final CommandConsole console = new CommandConsole();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final String url;

    GatewayClientTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/pgbaton/";
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldRetryWithTheSameIdempotencyKey() {
        // Given
        respond(503, "{\"detail\": \"etcd has no quorum\"}");

        // When
        int exit = console.run("release", "-c", "orders", "--gateway", url);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .startsWith("pgbaton: etcd has no quorum; to see whether the request was accepted");
        assertThat(requests)
                .hasSize(3)
                .containsOnly(requests.getFirst())
                .first()
                .asString()
                .startsWith("/pgbaton/api/v1/clusters/orders/releases ");
    }

    @ParameterizedTest
    @CsvSource({
        "401, '', --http-token-file",
        "404, <html>, HTTP status 404",
        "200, <html>, cannot read the response",
        "302, '', HTTP status 302"
    })
    void shouldExplainAnUnusableResponseInOneLine(int status, String body, String expected) {
        // Given
        respond(status, body);

        // When, Then
        assertThat(console.run("status", "--gateway", url)).isEqualTo(1);
        assertThat(console.err()).contains(expected).hasLineCount(1);
    }

    @Test
    void shouldIgnoreTheEnvironmentsGatewayIfEtcdIsGivenOrRequired() {
        // Given
        respond(401, "");
        console.environment.put("PGBATON_GATEWAY", url);

        // When
        console.run("status", "--etcd", "127.0.0.1:2379");
        console.run("--etcd", "127.0.0.1:2379", "backup", "now");
        assertThat(console.run("tokens")).isZero();

        // Then
        assertThat(requests).isEmpty();
        console.run("status");
        assertThat(requests).hasSize(1);
    }

    private void respond(int status, String body) {
        server.createContext(
                "/",
                exchange -> {
                    requests.add(
                            exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                    exchange.sendResponseHeaders(status, 0);
                    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
    }
}
