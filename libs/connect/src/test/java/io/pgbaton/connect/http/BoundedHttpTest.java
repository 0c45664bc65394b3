package io.pgbaton.connect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.http.RudeServer.Manner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BoundedHttpTest {

    private static final Duration LONG = Duration.ofSeconds(30);

    private final BoundedHttp http = new BoundedHttp(TlsFiles.NONE.context(), LONG);

    @AfterEach
    void close() {
        http.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BABBLES")
    void shouldAbortAnEndlessResponse(Manner manner) throws Exception {
        try (RudeServer server = new RudeServer(manner)) {
            // When
            Throwable failure = ask(server.address(), Duration.ofMillis(300));

            // Then
            assertThat(failure).hasCauseInstanceOf(TimeoutException.class);
            server.awaitLeft();
        }
    }

    @Test
    void shouldReadNoMoreThanItsLimit() throws Exception {
        try (RudeServer server = new RudeServer(Manner.BABBLES)) {
            // When
            Throwable failure = ask(server.address(), LONG);

            // Then
            assertThat(failure)
                    .hasCauseInstanceOf(IOException.class)
                    .hasMessageContaining("body exceeds capacity");
            server.awaitLeft();
        }
    }

    @Test
    void shouldFollowNoRedirect() throws IOException {
        // Given
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().add("Location", "/elsewhere");
                    exchange.sendResponseHeaders(307, -1);
                    exchange.close();
                });
        server.start();
        ServerAddress address =
                ServerAddress.parseHttp("127.0.0.1:" + server.getAddress().getPort()).withPath("/");

        // When
        int status = http.send(address, UnaryOperator.identity(), LONG).join().statusCode();

        // Then
        assertThat(status).isEqualTo(307);
        server.stop(0);
    }

    private Throwable ask(String address, Duration timeout) {
        return catchThrowable(() ->
                http.send(
                                ServerAddress.parseHttp(address).withPath("/"),
                                UnaryOperator.identity(),
                                timeout)
                        .get());
    }
}
